// Names the changed files that could reach a cluster, and whose change no rendered object shows.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { hasPlaceholder } from '../../../../manifests/application/placeholders.ts';
import { isSopsText } from '../../../../manifests/application/sops.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { documentsOf, inputsOf } from '../../../../manifests/project/applications/heads.ts';
import { isExample } from '../../../../manifests/project/applications/variants.ts';
import { listFiles, MANIFEST_NAME } from '../../../../manifests/project/files/listing.ts';
import { isMeantForCluster } from '../../../../manifests/project/files/other-tools.ts';
import { isChart } from '../../../../manifests/project/installer.ts';
import type { Part } from '../../../../manifests/project/project-types.ts';
import { projectFiles } from '../../../../manifests/sources/project-files.ts';
import { basesOf, kustomizationIn, namedPaths, nameOf } from '../../../../manifests/sources/source-of.ts';
import { KUSTOMIZATIONS } from '../../../../manifests/validation/file-role.ts';
import { foldersAbove } from '../../../../manifests/validation/warnings/folders.ts';
import { failuresOf } from '../members.ts';
import type { Pair } from '../pairs.ts';
import { DEPENDS_ON_CLUSTER, isTemplateFile, ownLines } from '../templates.ts';
import { both, otherSide, SIDES, type Version } from '../versions.ts';
import { changedLine, type Comparison } from './comparison.ts';
import type { Unjudged } from './unjudged-types.ts';

interface Use {
  readonly part: Part;
  readonly pair: Pair;
}

interface Reason {
  /** To follow the file's name. */
  readonly why: string;
  readonly line?: number | undefined;
}

type UnreadFile = Unjudged & Reason & { readonly name: string };

const NOT_SWITCHED_ON = 'has a change that these values do not render. To judge it, add --values or --set';
const MAX_LISTED_TEMPLATES = 3;
const CANDIDATE =
  /\.(?:ya?ml|json|jsonnet|libsonnet|cue|tf|tfvars|nix|k|pkl|dhall|j2|jinja2?|gotmpl|tmpl|tpl|template|erb|env|enc|age|gpg)$|\/Tiltfile$/i;
const OF_OTHER_TOOL =
  /\.(?:jsonnet|libsonnet|cue|gotmpl)$|(?:^|\/)(?:helmfile|helmsman|skaffold|fleet|devspace|werf|\.kluctl|\.argocd-source|Tiltfile)(?:[.-].*)?$/;
const DEPLOYS = /\bapiVersion\b|"(?:helm_release|kubernetes_\w+|kubectl_manifest)"|\bkubernetes\.core\./;

export function unreadFiles(comparison: Comparison): readonly Unjudged[] {
  const { versions, pairs } = comparison;
  const uses = both((side) =>
    grouped(
      pairs.flatMap((pair) => pair[side]?.application.parts.map((part) => ({ part, pair })) ?? []),
      ({ part }) => readBy(part),
    ),
  );
  const changed = both((side) => {
    const { isRead, hasChanged, project } = versions[side];
    const paths = new Set([...[...uses[side].keys()].filter(isRead), ...candidatesIn(versions[side])]);
    return [...paths].filter((path) => hasChanged(path) && project.files.text(path) !== undefined);
  });
  const texts = both((side) => new Set(changed[side].map((path) => versions[side].project.files.text(path))));
  const found = new Map<string, UnreadFile>();
  for (const side of SIDES)
    for (const path of changed[side]) {
      const [version, other] = [versions[side], otherSide(side)];
      const [own, counterpart] = [uses[side].get(path), version.counterpartOf(path)];
      const hasCounterpart = versions[other].project.files.text(counterpart) !== undefined;
      const isMoved = !hasCounterpart && texts[other].has(version.project.files.text(path));
      if (isMoved || (own === undefined && hasCounterpart && uses[other].has(counterpart))) continue;
      const reason = own === undefined ? whyUnused(version, path) : whyUnseen(comparison, version, path, own);
      const place =
        reason?.line === undefined ? reason && changedLine(versions, version, path) : { path, line: reason.line, side };
      const name = version.nameOf(path);
      if (reason !== undefined && place !== undefined)
        found.set(name, { why: reason.why, name, text: `${name} ${reason.why}.`, place });
    }
  return folded([...found.values()]);
}

/** A chart can have dozens of templates that are switched off. */
function folded(all: readonly UnreadFile[]): readonly Unjudged[] {
  const groups = grouped(all, ({ name, why }) => [why === NOT_SWITCHED_ON ? name.replace(/templates\/.*/, '') : name]);
  return [...groups.values()].flatMap((same) => {
    const text = `${listed(
      same.map(({ name }, at) => (at === 0 ? name : nameOf(name))),
      30,
    )} have changes that these values do not render. To judge them, add --values or --set.`;
    return same.length <= MAX_LISTED_TEMPLATES ? same : same.slice(0, 1).map((item) => ({ ...item, text }));
  });
}

function readBy(part: Part): readonly string[] {
  if (!isChart(part)) return [...inputsOf(part), ...unreachedFiles(part)];
  // helm loads every file in a chart's folder, also the values files that it is not given.
  const { source, request } = part.rendered;
  const isLoose = (path: string): boolean =>
    path.startsWith(`${source.path}/`) &&
    /\.ya?ml$/.test(path) &&
    !/^\/(?:(?:templates|crds|charts|files)\/|(?:Chart|values|requirements)\.yaml$)/.test(
      path.slice(source.path.length),
    );
  return inputsOf(part).filter((path) => request.valueFiles.includes(path) || !isLoose(path));
}

/** A build stops at its first error. */
function unreachedFiles(part: Part): readonly string[] {
  if (!('rendered' in part) || part.rendered.rendering.failures.length === 0) return [];
  const { files, rendered } = part;
  const folders = [rendered.source.path, ...basesOf({ type: 'overlay', path: rendered.source.path }, files)];
  return folders.flatMap((folder) => [kustomizationIn(folder, files) ?? folder, ...namedPaths(folder, files)]);
}

function candidatesIn({ request, project: { files, isExcluded } }: Version): readonly string[] {
  return request.paths.flatMap((named) => {
    const inside = projectFiles(files, named, [named]);
    const isForTests = (path: string): boolean => /\/\.github\/|\/ci\/[^/]*values[^/]*$/.test(path) || isExample(path);
    return listFiles(files, named, { isExcluded }).paths.filter(
      (path) => CANDIDATE.test(path) && inside.text(path) !== undefined && !isForTests(path.slice(named.length)),
    );
  });
}

function whyEncrypted(text: string): Reason | undefined {
  const isEncrypted =
    isSopsText(text) ||
    /^kind: SealedSecret\b|^\0GITCRYPT|^\$ANSIBLE_VAULT|^-----BEGIN (?:AGE ENCRYPTED FILE|PGP MESSAGE)/m.test(text);
  return isEncrypted ? { why: 'is encrypted, so its values are unknown' } : undefined;
}

function whyUnused({ project: { files }, nameOf: shown }: Version, path: string): Reason | undefined {
  const text = files.text(path) ?? '';
  const ofOtherTool = { why: 'belongs to a tool that kubelab does not run' };
  if (OF_OTHER_TOOL.test(shown(path))) return ofOtherTool;
  const isInChart =
    isTemplateFile(path) && foldersAbove(path).some((folder) => files.text(`${folder}/Chart.yaml`) !== undefined);
  const isSource =
    isInChart || [...KUSTOMIZATIONS, 'Chart.yaml'].includes(nameOf(path)) || /values.*\.ya?ml$/i.test(shown(path));
  if (isSource || (MANIFEST_NAME.test(path) && (isMeantForCluster(text) || /^- op: /m.test(text))))
    return {
      why: 'is not part of any application that kubelab found. To judge it, name its folder, or pass it with --values',
    };
  // The settings of kind, eksctl and others have an apiVersion, too.
  const isSettings = MANIFEST_NAME.test(path) && !/\{[{%]|^#@|kubernetes\.core\./m.test(text);
  return whyEncrypted(text) ?? (DEPLOYS.test(text) && !isSettings ? ofOtherTool : undefined);
}

function whyUnseen(comparison: Comparison, version: Version, path: string, uses: readonly Use[]): Reason | undefined {
  const text = version.project.files.text(path) ?? '';
  const encrypted = whyEncrypted(text);
  if (encrypted !== undefined) return encrypted;
  if (uses.every(({ part }) => part.vendored?.includes(path)))
    return { why: 'installs another project, which is not run' };
  if (uses.every(({ part }) => !isChart(part) && part.leftOut?.some(({ type }) => type === 'template')))
    return { why: 'must be rendered by a tool that kubelab does not run' };
  const isTouched = uses.some(({ pair }) => comparison.touched.has(pair));
  const working = uses.filter(({ part }) => failuresOf({ parts: [part] }).length === 0);
  if (working.length === 0)
    return isTouched || path.endsWith('.md')
      ? undefined
      : { why: 'belongs to an application that renders neither before nor after the change' };
  if (hidesEdit(comparison, version, path, working)) return { why: 'changes a placeholder whose value is unknown' };
  const charts = working.filter(
    ({ part, pair }) =>
      isChart(part) &&
      (version.side === 'after' || (pair.after !== undefined && failuresOf(pair.after.application).length === 0)),
  );
  const skipped = charts.flatMap(({ part }) => skippedTemplatesUsing(part, version, path));
  if (skipped.length > 0) {
    const subject = skipped.includes(version.nameOf(path))
      ? ''
      : `can affect ${listed([...new Set(skipped.map(nameOf))], 3)}, which `;
    const lacksChart = charts.some(({ part }) => part.leftOut?.some(({ type }) => type === 'dependency'));
    const lack = lacksChart
      ? "the chart's dependencies: add --allow-downloads, or run helm dependency build"
      : 'more values: give them with --values or --set';
    return { why: `${subject}cannot be rendered without ${lack}` };
  }
  // A new template has no earlier installation with other values.
  const isNew =
    version.side === 'after' &&
    comparison.versions.before.project.files.text(version.counterpartOf(path)) === undefined;
  if (
    isNew ||
    charts.every(({ pair }) => pair.before === undefined) ||
    !isTemplateFile(path) ||
    /helm\.sh\/hook"?: "?test/.test(text)
  )
    return undefined;
  const line = unrenderedLine(
    comparison,
    version,
    path,
    charts.map(({ part }) => part),
  );
  return line === undefined ? undefined : { why: NOT_SWITCHED_ON, line };
}

/** The made-up value of a placeholder can equal what the other version has there. */
function hidesEdit({ versions, changed }: Comparison, version: Version, path: string, uses: readonly Use[]): boolean {
  return (
    uses.some(({ part }) => part.leftOut?.some(({ type, place }) => type === 'placeholder' && place?.path === path)) &&
    !changed.some(({ member, part }) =>
      inputsOf(part).includes(member.version === version ? path : version.counterpartOf(path)),
    ) &&
    ownLines(versions, version, path).some(({ text }) => hasPlaceholder(text))
  );
}

/** The templates that the reader has left out, and whose output can depend on the file. */
function skippedTemplatesUsing(part: Part, version: Version, path: string): readonly string[] {
  const skipped = (part.leftOut ?? []).flatMap(({ type, name }) =>
    type === 'template' && isTemplateFile(`/${name}`) ? name : [],
  );
  const isShared = path.includes('/templates/') ? nameOf(path).startsWith('_') : !/\.md(?:\.gotmpl)?$/.test(path);
  return skipped.filter((name) => isShared || name === version.nameOf(path));
}

/**
 * The first changed line whose key is in no output, or any changed line of a template with conditions whose output
 * stays the same.
 */
function unrenderedLine(
  { versions, changed }: Comparison,
  version: Version,
  path: string,
  charts: readonly Part[],
): number | undefined {
  const lines = ownLines(versions, version, path);
  const isHelper = nameOf(path).startsWith('_');
  const documents = charts.flatMap(documentsOf).filter(({ source }) => isHelper || source === path);
  const sources = new Set(documents.map(({ source }) => version.nameOf(source))).add(version.nameOf(path));
  const template = version.project.files.text(path) ?? '';
  const output = changed.filter(({ member, source }) => sources.has(member.version.nameOf(source)));
  const { before, after } = both((side) =>
    output.flatMap(({ member, value }) => (member.version.side === side ? [value] : [])),
  );
  // Only the run shows what a template makes of the cluster's answers.
  if (output.length === 0 || (deepEqual(before, after) && !DEPENDS_ON_CLUSTER.test(template)))
    return documents.length === 0 || /\{\{-? *(?:if|with|range|define)\b/.test(template) ? lines[0]?.line : undefined;
  return lines.find(({ text }) => {
    const key = /^[ -]*([\w./-]+:)(?: |$)/.exec(text)?.[1];
    return key !== undefined && !documents.some((document) => document.text.includes(key));
  })?.line;
}
