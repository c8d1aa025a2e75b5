// Commands that change fields of existing objects: patch, scale, set, annotate and label.
import type { Kind } from '../../../api/kind.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type CommandLine, flagList, flagOf, pairs } from '../command-line.ts';
import { defineCommand, targetsOf } from '../define-command.ts';
import type { PatchType, Terminal } from '../terminal.ts';

export const patchCommand = defineCommand({
  names: ['patch'],
  run(terminal, line) {
    const patch = JSON.parse(flagOf(line, 'patch') ?? '') as unknown;
    const type = (flagOf(line, 'type') ?? 'strategic') as PatchType;
    const subresource = line.flags.has('subresource') ? `/${flagOf(line, 'subresource')}` : '';
    change(terminal, line, (path) => terminal.patch(`${path}${subresource}`, patch, 'kubectl-patch', type));
  },
});

export const scaleCommand = defineCommand({
  names: ['scale'],
  run(terminal, line) {
    const replicas = Number(flagOf(line, 'replicas'));
    change(terminal, line, (path) => terminal.patch(`${path}/scale`, { spec: { replicas } }, 'kubectl-scale', 'merge'));
  },
});

export const setImageCommand = defineCommand({
  names: ['set image'],
  run(terminal, line) {
    const images = pairs(line.words.filter((word) => word.includes('=')));
    const names = { ...line, words: line.words.filter((word) => !word.includes('=')) };
    changeContainers(terminal, names, (name) => images[name] !== undefined && { image: images[name] });
  },
});

export const setResourcesCommand = defineCommand({
  names: ['set resources'],
  run(terminal, line) {
    const chosen = flagList(line, 'containers');
    const given = (flag: string): object => (line.flags.has(flag) ? { [flag]: pairs(flagList(line, flag)) } : {});
    const resources = { ...given('limits'), ...given('requests') };
    changeContainers(terminal, line, (name) => (chosen.length === 0 || chosen.includes(name)) && { resources });
  },
});

export const setEnvCommand = defineCommand({
  names: ['set env'],
  run(terminal, line) {
    const isChange = (word: string): boolean => word.includes('=') || word.endsWith('-');
    const env = line.words.filter(isChange).map((word) => {
      const [name = '', ...value] = word.split('=');
      return word.includes('=') ? { name, value: value.join('=') } : { $patch: 'delete', name: word.slice(0, -1) };
    });
    const chosen = flagList(line, 'containers');
    const names = { ...line, words: line.words.filter((word) => !isChange(word)) };
    changeContainers(terminal, names, (name) => (chosen.length === 0 || chosen.includes(name)) && { env });
  },
});

export const setServiceAccountCommand = defineCommand({
  names: ['set serviceaccount', 'set sa'],
  run(terminal, line) {
    const serviceAccountName = line.words.at(-1);
    const spec = { template: { spec: { serviceAccountName } } };
    change(terminal, { ...line, words: line.words.slice(0, -1) }, (path) =>
      terminal.patch(path, { spec }, 'kubectl-set'),
    );
  },
});

export const setSelectorCommand = defineCommand({
  names: ['set selector'],
  run(terminal, line) {
    const selector = pairs((line.words.at(-1) ?? '').split(','));
    const names = { ...line, words: line.words.slice(0, -1) };
    change(terminal, names, (path, object) => {
      const before = (object as KubeObject & { readonly spec: { readonly selector?: object } }).spec.selector ?? {};
      const removed = Object.fromEntries(
        Object.keys(before)
          .filter((key) => !(key in selector))
          .map((key) => [key, null]),
      );
      terminal.patch(path, { spec: { selector: { ...removed, ...selector } } }, 'kubectl-set');
    });
  },
});

export const annotateCommand = defineCommand({
  names: ['annotate'],
  run: (terminal, line) => changeMetadata(terminal, line, 'annotations', 'kubectl-annotate'),
});

export const labelCommand = defineCommand({
  names: ['label'],
  run: (terminal, line) => changeMetadata(terminal, line, 'labels', 'kubectl-label'),
});

/** `key=value` sets an entry, `key-` removes it. */
function changeMetadata(terminal: Terminal, line: CommandLine, field: 'annotations' | 'labels', manager: string): void {
  const isChange = (word: string, index: number): boolean => index > 0 && (word.includes('=') || word.endsWith('-'));
  const removed = Object.fromEntries(
    line.words
      .filter((word, index) => isChange(word, index) && !word.includes('='))
      .map((word) => [word.slice(0, -1), null]),
  );
  const entries = {
    ...removed,
    ...pairs(line.words.filter((word, index) => isChange(word, index) && word.includes('='))),
  };
  const names = { ...line, words: line.words.filter((word, index) => !isChange(word, index)) };
  change(terminal, names, (path) => terminal.patch(path, { metadata: { [field]: entries } }, manager, 'merge'));
}

function changeContainers(terminal: Terminal, line: CommandLine, changeOf: (name: string) => object | false): void {
  change(terminal, line, (path, object) => {
    const { containers } = podSpecOf(object);
    const changed = containers.flatMap(({ name }) => {
      const fields = changeOf(name);
      return fields === false ? [] : [{ name, ...fields }];
    });
    const spec = { '$setElementOrder/containers': containers.map(({ name }) => ({ name })), containers: changed };
    terminal.patch(path, { spec: object.kind === 'Pod' ? spec : { template: { spec } } }, 'kubectl-set');
  });
}

/** The pod's own spec, or that of a workload's template. */
function podSpecOf(object: KubeObject): PodTemplateSpec['spec'] {
  const { spec } = object as KubeObject & {
    readonly spec: PodTemplateSpec['spec'] & { readonly template?: PodTemplateSpec };
  };
  return spec.template?.spec ?? spec;
}

/** kubectl reads each object before it changes it, so objects that are absent or hidden get no write. */
function change(
  terminal: Terminal,
  line: CommandLine,
  act: (path: string, object: KubeObject, kind: Kind) => unknown,
): void {
  for (const { kind, name } of targetsOf(terminal, line)) {
    const object = terminal.get(kind, name);
    if (object !== undefined) act(terminal.pathOf(kind, name), object, kind);
  }
}
