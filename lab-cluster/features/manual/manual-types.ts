// The manual as the packages carry it. scripts/lib/manual.mjs makes it from docs/.

/** Below the folder of the extension or of the npm package. */
export const MANUAL_FILE = 'dist/manual/manual.json';

export interface Manual {
  /** The Markdown above the contents. */
  readonly introduction: string;
  /** The first part has no title. It has the pages that the introduction names. */
  readonly parts: readonly ManualPart[];
  /** In the order of the contents. */
  readonly pages: readonly ManualPage[];
  /** The size of each picture, by its name below media/. */
  readonly pictures: Readonly<Record<string, { readonly width: number; readonly height: number }>>;
}

/** Learn, Teach, Use or Reference. */
export interface ManualPart {
  readonly title: string;
  /** A topic's title may be empty. `label` is the page's name in the contents. */
  readonly topics: readonly { readonly title: string; readonly entries: readonly { readonly place: string; readonly label: string }[] }[];
}

export interface ManualPage {
  /** Such as `use/try`. A *place* is an id with an optional anchor, such as `use/keys#replace-the-keys`. The contents are the empty place. */
  readonly id: string;
  readonly title: string;
  /** Without the title. Each link has a place or a web address, and each picture its name. */
  readonly markdown: string;
}

/** The file has the picture as a data URL, because a webview can load nothing else in every host. */
export function pictureFile(name: string): string {
  return `dist/manual/pictures/${name}.txt`;
}
