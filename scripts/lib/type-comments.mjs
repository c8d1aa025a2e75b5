// Reads the comments of the npm package kubernetes-types: upstream's description of each type and field, with line
// breaks.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

const TYPE =
  /(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)?export (?:interface|type) (\w+)[^{\n]*(?:\{\n([\s\S]*?)(?<=\n)\}|;)/g;
const FIELD = /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n {4}(?:readonly )?"?([\w$-]+)"?\??:/g;

/** Returns an empty result if the package is not installed. */
export function readTypeComments(folder) {
  const byName = new Map();
  for (const file of existsSync(folder) ? declarationsIn(folder) : []) {
    // The file's path is `core/v1.d.ts` or `runtime.d.ts`.
    const [group, version = ''] = relative(folder, file)
      .replace(/\.d\.ts$/, '')
      .split(sep);
    for (const [, comment = '', name, body = ''] of readFileSync(file, 'utf8').matchAll(TYPE)) {
      const fields = new Map([...body.matchAll(FIELD)].map(([, text, field]) => [field, textOf(text)]));
      byName.set(name, [...(byName.get(name) ?? []), { name, group, version, description: textOf(comment), fields }]);
    }
  }
  return {
    /**
     * Finds a type by its name in go-types.json. If several groups have one, returns the one with the most field names
     * in common.
     */
    find(name, fields) {
      const [, groupOrVersion, typeName] = /^(?:(\w+)\.)?(\w+)$/.exec(name) ?? [];
      const version = /^v\d/.test(groupOrVersion ?? '') ? groupOrVersion : 'v1';
      const score = (type) =>
        fields.filter(({ name: field }) => type.fields.has(field)).length * 10 +
        (type.group === groupOrVersion ? 5 : 0) +
        (type.group === 'core' ? 1 : 0);
      const all = byName.get(typeName) ?? [];
      const ofVersion = all.filter((type) => !type.version.startsWith('v') || type.version === version);
      // Some kinds had an earlier version when the package was published.
      return (ofVersion.length > 0 ? ofVersion : [...all]).sort((left, right) => score(right) - score(left))[0];
    },
    /**
     * Returns the types of these groups in the form that `find` takes. The caller gets the descriptions from `find`.
     */
    ofGroups(groups) {
      const types = [...byName.values()].flat().filter(({ group }) => groups.includes(group));
      return types.map(({ name, fields }) => ({
        name,
        fields: [...fields.keys()].map((field) => ({ name: field, description: '' })),
      }));
    },
  };
}

/** Reads one type of the package kubernetes-models, whose files have the same form. `path` is its Go package. */
export function readNewerComments(folder, path, name) {
  const [group, version] = path.split('/').slice(-2);
  const groups = group === 'core' ? [''] : [group, `${group}.k8s.io`];
  const file = groups
    .map((one) => join(folder, one, version, `${name.split('.').at(-1)}.d.ts`))
    .find((one) => existsSync(one));
  const [[, comment = '', , body = ''] = []] = (file === undefined ? '' : readFileSync(file, 'utf8')).matchAll(TYPE);
  const plain = (text) => textOf(text).replaceAll('\\*', '*');
  return {
    description: plain(comment),
    fields: new Map([...body.matchAll(FIELD)].map(([, text, field]) => [field, plain(text)])),
  };
}

function declarationsIn(folder) {
  return readdirSync(folder)
    .sort()
    .map((name) => join(folder, name))
    .flatMap((file) => (statSync(file).isDirectory() ? declarationsIn(file) : file.endsWith('.d.ts') ? [file] : []));
}

function textOf(comment) {
  return comment
    .split('\n')
    .map((line) => line.replace(/^ *\* ?/, ''))
    .join('\n')
    .trim();
}
