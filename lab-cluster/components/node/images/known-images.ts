// Lists the images that have a file, for completion in the editor.
import { imageFiles } from '../generated/images.ts';

export interface KnownImage {
  readonly name: string;
  /** Newest first. Empty if every tag exists. */
  readonly tags: readonly string[];
}

export function knownImages(): readonly KnownImage[] {
  return Object.values(imageFiles).map(({ image, tags }) => {
    const { newest = [], lines = [] } = (tags ?? {}) as { readonly newest?: readonly string[]; readonly lines?: readonly string[] };
    return { name: image, tags: [...newest, ...lines] };
  });
}
