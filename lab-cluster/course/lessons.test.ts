// Tries every lesson of the course in simulated clusters.
import { testCourse } from '../testing/course.ts';

testCourse('lessons', 36);
