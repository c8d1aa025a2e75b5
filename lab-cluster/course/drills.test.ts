// Tries every drill of the course in simulated clusters.
import { testCourse } from '../testing/course.ts';

testCourse('drills', 40);
