// Answers what Flux and Argo CD objects ask of the repository: whether an address means it, and which settings it has.
import { grouped } from '../../application/surroundings.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import { commonFolderOf } from '../../validation/warnings/folders.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { documentsOf } from '../applications/heads.ts';
import type { Reading } from '../applications/reading.ts';
import { cached } from '../files/listing.ts';
import { pathInside } from '../files/patterns.ts';
import { leftOut } from '../left-out.ts';
import type { LeftOut, Part } from '../project-types.ts';
import { Declared } from './declared.ts';

export interface Address {
  /** Undefined if the object of the source is not in the repository. */
  readonly url: string | undefined;
  readonly revision: string | undefined;
  readonly path: string;
  /** Flux was bootstrapped from it. */
  readonly isOwn?: boolean;
  /** For an artifact: the folders of which it may be made, besides the whole repository. */
  readonly tops?: readonly string[];
}

const SETTINGS = /^kind: ["']?(?:ConfigMap|Secret|(?:Git|OCI)Repository)\b/m;

export class Repository {
  readonly reading: Reading;
  /** The last names of the addresses that mean this repository. */
  readonly #names = cached(() => {
    const { files, root } = this.reading;
    return new Set((files.text(`${root}/.git/config`)?.match(/(?<=^\s*url = ).*/gm) ?? []).map(lastName));
  });
  readonly #written = cached(() => {
    const { files, root, yamlBelow } = this.reading;
    const documents = yamlBelow(root).flatMap((source) =>
      splitDocuments(files.text(source) ?? '').map(({ text }) => ({ text, source })),
    );
    return grouped(this.declaredIn(documents, SETTINGS), ({ kind, name }) => [`${kind}/${name}`]);
  });
  #entry = '';
  #unread: Part[] = [];
  readonly #applied = new Map<string, Declared>();

  constructor(reading: Reading) {
    this.reading = reading;
  }

  /** Each entry point may be a cluster with settings of its own. */
  beginAt(entry: string): void {
    this.#entry = entry;
    this.#unread = [];
    this.#applied.clear();
  }

  noteApplied(parts: readonly Part[]): void {
    this.#unread.push(...parts);
  }

  /** An object that is applied already, or else the one in the file nearest to the entry point. */
  find(kind: string | undefined, name: string | undefined): Declared | undefined {
    for (const each of this.declaredIn(this.#unread.splice(0).flatMap(documentsOf), SETTINGS))
      this.#applied.set(`${each.kind}/${each.name}`, each);
    const nearness = ({ file }: Declared): number => commonFolderOf([file.path, `${this.#entry}/`]).length;
    return (
      this.#applied.get(`${kind}/${name}`) ??
      this.#written()
        .get(`${kind}/${name}`)
        ?.toSorted((a, b) => nearness(b) - nearness(a))[0]
    );
  }

  declaredIn(documents: ReturnType<typeof documentsOf>, wanted: RegExp): readonly Declared[] {
    return documents
      .filter(({ text }) => wanted.test(text))
      .map(
        ({ text, source: path }) =>
          new Declared(valueAt(readDocument(text), ['value']), { path, text: this.reading.files.text(path) ?? '' }),
      );
  }

  /**
   * The folder in this repository, or what is left out. A copy may not know its address, so a path that exists is
   * evidence, too.
   */
  locate({ url, revision = 'HEAD', path, isOwn, tops = [] }: Address, place: () => Place): string | LeftOut {
    const { root, named, files } = this.reading;
    const names = this.#names();
    const name = lastName(url ?? '');
    const isKnown =
      isOwn === true ||
      names.has(name) ||
      (name !== '' &&
        lastName(root)
          .replace(/-(?:main|master)$/, '')
          .endsWith(name));
    const folder = [root, named, ...tops]
      .map((top) => pathInside(top, path))
      .find((each) => each !== undefined && files.names(each) !== undefined);
    const depth = path.split('/').filter((step) => step !== '' && step !== '.').length;
    if (folder !== undefined && (isKnown || depth > (names.size === 0 || url === undefined ? 0 : 1))) {
      if (url !== undefined) names.add(name);
      return folder;
    }
    if (isKnown && /^(?:HEAD|main|master)$/.test(revision)) return leftOut('missing path', path, place(), 'warning');
    return leftOut('remote base', depth === 0 ? (url ?? path) : `${path} of ${url ?? 'another repository'}`, place());
  }
}

/** The `components` below `parent`, for the kustomization in `folder`. */
export function componentsOf({ root, files }: Reading, object: Declared, parent: FieldPath, folder: string): unknown {
  if (object.at(...parent, 'ignoreMissingComponents') !== true) return object.at(...parent, 'components');
  return object.list(...parent, 'components').filter((entry) => {
    const path = pathInside(root, String(entry), folder);
    return path !== undefined && files.names(path) !== undefined;
  });
}

function lastName(url: string): string {
  return url
    .trim()
    .toLowerCase()
    .replace(/(?:\.git)?\/?$/, '')
    .replace(/^.*[/:]/, '')
    .replaceAll('_', '-');
}
