// Lists the images that have a file, for completion in the editor. It leaves out those of courses.
import { imageFiles } from '../generated/images.ts';

export interface KnownImage {
  readonly name: string;
  /** Newest first. Empty if every tag exists. */
  readonly tags: readonly string[];
}

interface Content {
  readonly image: string;
  readonly tags?: { readonly newest?: readonly string[]; readonly lines?: readonly string[] };
}

let known: readonly KnownImage[] | undefined;

export function knownImages(): readonly KnownImage[] {
  known ??= Object.values(imageFiles).map(({ json }) => {
    const { image, tags: { newest = [], lines = [] } = {} } = JSON.parse(json) as Content;
    return { name: image, tags: [...newest, ...lines] };
  });
  return known;
}
