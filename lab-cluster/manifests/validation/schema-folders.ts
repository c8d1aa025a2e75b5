// Finds the JSON Schema of a custom kind in folders that have one of kubeconform's layouts. Pure.
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import type { TypeName } from '../../api/custom/catalog-for.ts';
import { schemaOfJson } from '../../api/known/json-schema.ts';
import { definitionOfKind } from '../../api/known/projects.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import { isMap } from '../../clients/kubectl/values.ts';

const RELEASE_FOLDERS = ['v{{.Minor}}.0', 'master'].flatMap((release) => [
  `${release}-standalone-strict`,
  `${release}-standalone`,
]);
/** The most exact name comes first, because several groups can have a kind with one name. */
const LAYOUTS = [
  '{{.Group}}/{{.ResourceKind}}_{{.ResourceAPIVersion}}.json',
  '{{.ResourceKind}}-{{.Group}}-{{.ResourceAPIVersion}}.json',
  '{{.ResourceKind}}{{.KindSuffix}}.json',
  ...RELEASE_FOLDERS.map((folder) => `${folder}/{{.ResourceKind}}{{.KindSuffix}}.json`),
  '{{.ResourceKind}}_{{.ResourceAPIVersion}}.json',
];
/** A manifest chooses these parts of a path, so they must not lead out of the folder. */
const TYPE = /^([a-z\d][a-z\d.-]*)\/([a-z\d-]+) [A-Za-z\d-]+$/;

export class SchemaFolders {
  /** About the files that exist, but cannot be used. */
  readonly errors: string[] = [];
  readonly #templates: readonly string[];
  readonly #read: (file: string) => string | undefined;
  readonly #found = new Map<string, CustomResourceDefinition | undefined>();

  /**
   * `location` is a folder, or a path with kubeconform's variables. `read` returns undefined if there is no such file.
   */
  constructor(location: string, read: (file: string) => string | undefined) {
    this.#templates = location.includes('{{') ? [location] : LAYOUTS.map((name) => `${location}/${name}`);
    this.#read = read;
  }

  definitionOf({ apiVersion, kind }: TypeName, { minor } = BASE_RELEASE): CustomResourceDefinition | undefined {
    const key = `${apiVersion} ${kind} ${minor}`;
    const [, group, version = ''] = TYPE.exec(`${apiVersion} ${kind}`) ?? [];
    if (group !== undefined && !this.#found.has(key)) this.#found.set(key, this.#find(group, version, kind, minor));
    return this.#found.get(key);
  }

  #find(group: string, version: string, kind: string, minor: string): CustomResourceDefinition | undefined {
    const variables = new Map([
      ['Minor', minor],
      ['Group', group],
      ['ResourceKind', kind.toLowerCase()],
      ['ResourceAPIVersion', version],
      ['KindSuffix', `-${group.split('.')[0]}-${version}`],
      ['NormalizedKubernetesVersion', 'master'],
      ['StrictSuffix', '-strict'],
    ]);
    for (const template of this.#templates) {
      const file = template.replace(/\{\{ *\.(\w+) *\}\}/g, (written, name: string) => variables.get(name) ?? written);
      try {
        const text = this.#read(file);
        if (text === undefined) continue;
        const json: unknown = JSON.parse(text);
        if (!isMap(json)) throw new Error('it is not a JSON object');
        return definitionOfKind(group, kind, [version], () => schemaOfJson(json));
      } catch (error) {
        // The message of a SyntaxError quotes the file.
        const why = error instanceof SyntaxError ? 'it is not valid JSON' : (error as Error).message;
        this.errors.push(`the schema "${file}" cannot be used: ${why}`);
      }
    }
    return undefined;
  }
}
