// Finds the image files that come with kubelab. Each is checked when a pod first uses its image, and those of courses
// aren't even loaded before that, so that a cluster starts faster.
import { courseOwners, type ImageFile, imageFiles } from '../generated/images.ts';
import type { ImageDefinition } from './image-definition.ts';
import { readImage } from './image-file.ts';
import { parseImageReference } from './image-reference.ts';
import { loadCourseImages } from './load-course-images.ts';

type FilesByRepository = ReadonlyMap<string, ImageFile>;

const definitions = new Map<ImageFile, ImageDefinition>();
let common: FilesByRepository | undefined;
let ofCourses: FilesByRepository | undefined;

export function builtInImage(repository: string): ImageDefinition | undefined {
  const file = builtInFile(repository);
  if (file === undefined) return undefined;
  const known = definitions.get(file);
  if (known !== undefined) return known;
  const read = readImage(JSON.parse(file.json));
  if (!read.ok) throw new Error(`the image file of ${repository}: ${read.problems.join('; ')}`);
  const variants = read.image.variants?.map(({ tags, image }) => ({ tags, image: asBuiltIn(image) }));
  const image = { ...asBuiltIn(read.image), ...(variants && { variants }) };
  definitions.set(file, image);
  return image;
}

export function builtInFile(repository: string): ImageFile | undefined {
  common ??= byRepository(imageFiles);
  const file = common.get(repository);
  if (file !== undefined || !courseOwners.includes(repository.split('/')[1] ?? '')) return file;
  ofCourses ??= byRepository(loadCourseImages());
  return ofCourses.get(repository);
}

function asBuiltIn(image: ImageDefinition): ImageDefinition {
  return { ...image, isBuiltIn: true };
}

function byRepository(files: Readonly<Record<string, ImageFile>>): FilesByRepository {
  const found = new Map<string, ImageFile>();
  for (const file of Object.values(files))
    for (const name of file.names) found.set(parseImageReference(name)?.repository ?? '', file);
  return found;
}
