// Builds manifests for the tests of the rules, and checks that each quick fix removes its warning.
import { Document, parse } from 'yaml';
import { printPath } from '../../../api/shared/schema/field-path.ts';
import type { FieldEdit, Mistake } from '../model-types.ts';
import type { ApplicationInput } from '../surroundings.ts';
import { applicationOf } from '../testing.ts';

export const OWN_IMAGE = 'image: ghcr.io/acme/shop:1';

export function manifest(apiVersion: string, kind: string, name: string, fields: string): string {
  return `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`;
}

function podSpec(container: string, spec: string): string {
  return `{containers: [{name: main, ${container}}]${spec && `, ${spec}`}}`;
}

export function pod(container: string, spec = ''): string {
  return manifest('v1', 'Pod', 'shop', `spec: ${podSpec(container, spec)}`);
}

export function job(container: string, spec = '', own = ''): string {
  const template = `template: {spec: ${podSpec(container, `restartPolicy: Never${spec && `, ${spec}`}`)}}`;
  return manifest('batch/v1', 'Job', 'task', `spec: {${own && `${own}, `}${template}}`);
}

export function deployment(container: string, spec = '', own = '', name = 'shop'): string {
  const template = `template: {metadata: {labels: {app: ${name}}}, spec: ${podSpec(container, spec)}}`;
  return manifest(
    'apps/v1',
    'Deployment',
    name,
    `spec: {${own && `${own}, `}selector: {matchLabels: {app: ${name}}}, ${template}}`,
  );
}

export function service(name: string, port = 'port: 80'): string {
  return manifest('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{${port}}]}`);
}

/** `NAME OUTCOME FIELD` for each hazard, the field without the path to the pod's spec. `fixed`: its edits remove it. */
export function hazardsIn(documents: readonly string[], scope: ApplicationInput['scope'] = 'files'): readonly string[] {
  return mistakesIn(documents, scope).map(({ mistake: { name, outcome, path, repair }, index }) => {
    const line = `${name} ${outcome} ${printPath(path).replace(/^spec\.(?:template\.spec\.)?(?:containers\[0\]\.)?/, '')}`;
    if (repair.edits === undefined) return line;
    const edited = documents.with(index, withEdits(documents[index] ?? '', repair.edits));
    const isFixed = !mistakesIn(edited, scope).some(({ mistake }) => mistake.name === name);
    return `${line} ${isFixed ? 'fixed' : 'NOT FIXED'}`;
  });
}

/** The cause and the repair of each hazard. */
export function sentencesIn(documents: readonly string[]): readonly string[] {
  return mistakesIn(documents, 'files').map(({ mistake: { because, repair } }) => `${because}. ${repair.text}`);
}

/** The values that the quick fixes write. */
export function fixedValuesIn(documents: readonly string[]): readonly unknown[] {
  return mistakesIn(documents, 'files')
    .flatMap(({ mistake }) => mistake.repair.edits ?? [])
    .flatMap((edit) => (edit.op === 'set' ? [edit.value] : []));
}

function mistakesIn(
  documents: readonly string[],
  scope: ApplicationInput['scope'],
): readonly { readonly mistake: Mistake; readonly index: number }[] {
  const application = applicationOf(documents.join('\n---\n'), { scope });
  return application.around.objects.flatMap((object, index) => {
    const ofLinks = application.linksOf(object).flatMap((link) => (link.state === 'broken' ? [link.mistake] : []));
    return application.mistakesOf(object).flatMap((mistake) => (ofLinks.includes(mistake) ? [] : [{ mistake, index }]));
  });
}

function withEdits(text: string, edits: readonly FieldEdit[]): string {
  // In YAML 1.1, the parents that setIn adds would be ordered maps.
  const document = new Document(parse(text, { version: '1.1' }));
  for (const edit of edits) {
    if (edit.op === 'set') document.setIn(edit.path, document.createNode(edit.value));
    else if (document.hasIn(edit.path)) {
      if (edit.op === 'rename') document.setIn([...edit.path.slice(0, -1), edit.key], document.getIn(edit.path));
      document.deleteIn(edit.path);
    }
  }
  return JSON.stringify(document);
}
