// Loads the image files of courses. The build replaces this file, and gives them a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { courseImageFiles } from '../generated/course-images.ts';

export function loadCourseImages(): typeof courseImageFiles {
  return courseImageFiles;
}
