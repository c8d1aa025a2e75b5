// Asks this editor and another one the same questions about manifests, and counts right, missed and false answers.
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { completionsAt } from '../../manifests/validation/assist/completion.ts';
import { FileObjects } from '../../manifests/validation/assist/known-objects.ts';
import { knownImages } from '../../components/node/images/known-images.ts';
import { noSurroundings } from '../../manifests/validation/assist/surroundings.ts';
import { readSource, roleOfFile } from '../../manifests/validation/manifest-file.node.ts';
import { readingOf } from '../../cli/check-file.ts';
import { manifestFiles } from '../oracle/manifest-files.node.ts';
import { type Hidden, hiddenParts, mistakesIn } from './cases.ts';
import type { OpenApi } from './openapi.ts';

export { OpenApi } from './openapi.ts';

export interface Manifest {
  readonly file: string;
  readonly text: string;
  /** For example `apps/v1/Deployment`. */
  readonly type: string;
}

export interface Editor {
  readonly name: string;
  offers(manifest: Manifest, text: string, offset: number): Promise<readonly string[]>;
  errors(manifest: Manifest, text: string): Promise<readonly string[]>;
}

export type Tally = Map<string, { right: number; missed: number; false: number }>;

/** So that long manifests do not decide the result. */
const MAX_HIDDEN = 8;

/** At most `count` manifests of built-in kinds, evenly spread over the folder. Templates and patches are left out. */
export function manifestsIn(folder: string, api: OpenApi, count: number): readonly Manifest[] {
  const all = manifestFiles(folder)
    .filter((file) => roleOfFile(file) === 'manifest')
    .flatMap((file) =>
      splitDocuments(readSource(file)).flatMap(({ text }) => {
        const read = readDocument(text);
        const type = read.ok ? `${stringAt(read.value, 'apiVersion')}/${stringAt(read.value, 'kind')}` : '';
        return api.schemaAt(type, ['metadata', 'name']) === undefined || text.includes('{{')
          ? []
          : [{ file, text, type }];
      }),
    );
  return spread(all, count);
}

function spread<T>(all: readonly T[], count: number): readonly T[] {
  return all.filter(
    (_, index) => Math.floor(((index + 1) * count) / all.length) > Math.floor((index * count) / all.length),
  );
}

/** The workspace of a manifest is the files of its folder. There is no cluster. */
export function ourEditor(): Editor {
  const folders = new Map<string, readonly FileObjects[]>();
  const filesBeside = (file: string): readonly FileObjects[] => {
    const folder = file.replace(/[\\/][^\\/]*$/, '');
    const files =
      folders.get(folder) ?? manifestFiles(folder).map((other) => new FileObjects(readSource(other), other));
    folders.set(folder, files);
    return files;
  };
  return {
    name: 'kubelab',
    offers(manifest, text, offset) {
      // The manifest's own text on disk would give the answer away.
      const objects = (kinds: readonly string[]) =>
        filesBeside(manifest.file).flatMap((file) =>
          file.ofKinds(kinds).filter(({ written }) => written?.segment.text !== manifest.text),
        );
      return Promise.resolve(
        completionsAt(text, offset, { ...noSurroundings, objects, knownImages }).offers.map(({ name }) => name),
      );
    },
    errors: (_, text) =>
      Promise.resolve(
        readingOf('-', text).problems.flatMap(({ severity, message }) => (severity === 'error' ? [message] : [])),
      ),
  };
}

/** `report` gets a line for each answer that is not right. */
export async function examine(
  editor: Editor,
  manifests: readonly Manifest[],
  api: OpenApi,
  report: (line: string) => void,
): Promise<Tally> {
  const tally: Tally = new Map();
  for (const manifest of manifests) {
    const { file, text, type } = manifest;
    const count = (what: string, result: 'right' | 'missed' | 'false', detail: string): void => {
      const row = tally.get(what) ?? { right: 0, missed: 0, false: 0 };
      row[result] += 1;
      tally.set(what, row);
      if (result !== 'right') report(`${editor.name}: ${result}: ${what}: ${file}: ${detail}`);
    };
    for (const hidden of someHidden(hiddenParts(text, type, api))) {
      const { what, path, expected } = hidden;
      const offers = await editor.offers(manifest, hidden.text, hidden.offset);
      const repository = (image: string): string => image.replace(/[:@][^/]*$/, '');
      const isOffered = offers.some((offer) =>
        what === 'images' ? repository(offer) === repository(expected) : offer === expected,
      );
      count(`completion: ${what}`, isOffered ? 'right' : 'missed', `${path.join('.')} ${expected}`);
      const fields = api.schemaAt(type, path.slice(0, -1))?.properties ?? {};
      // An editor shows only the offers that fit the typed letter.
      const invalid =
        what === 'keys'
          ? offers.filter((offer) => offer.startsWith(expected.charAt(0)) && offer !== 'null' && !(offer in fields))
          : [];
      if (invalid.length > 0) count('completion: keys', 'false', `${path.join('.')} ${invalid.join(' ')}`);
    }
    const mistakes = mistakesIn(text, type.replace(/.*\//, ''));
    // A language server waits a moment before it checks a text, so all texts are sent at once.
    const [untouched = [], ...found] = await Promise.all(
      [manifest, ...mistakes].map((one) => editor.errors(manifest, one.text)),
    );
    count('errors: untouched manifests', untouched.length === 0 ? 'right' : 'false', untouched.join(' | '));
    for (const [index, { what }] of mistakes.entries()) {
      count(
        `errors: ${what}`,
        found[index]?.some((message) => !untouched.includes(message)) === true ? 'right' : 'missed',
        type,
      );
    }
  }
  return tally;
}

function someHidden(all: readonly Hidden[]): readonly Hidden[] {
  const groups = [...new Set(all.map(({ what }) => what))].map((what) => all.filter((hidden) => hidden.what === what));
  return groups.flatMap((group) => spread(group, MAX_HIDDEN));
}
