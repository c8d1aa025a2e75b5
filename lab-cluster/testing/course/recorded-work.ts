// Records the work of a learner who types some commands in an exam task or a drill.
import { copyUserFiles } from '../../features/computer/user-files.ts';
import { LessonRun } from '../../features/course/lesson-run.ts';
import { runnable } from '../../features/course/solution/runnable.ts';
import { createDesk } from '../../features/exam/desk.ts';
import { taskOf } from '../../features/exam/exam-run.ts';
import { shellWith } from '../../features/exam/tasks/task-start.ts';
import { lessonOf } from '../../features/hand-in/answered-revision.ts';
import { startedAt } from '../../features/hand-in/lesson-clusters.ts';
import { LessonRecorder } from '../../features/hand-in/record/lesson-recorder.ts';
import type { WorkSource } from '../../features/hand-in/work.ts';

const DATE_MS = Date.UTC(2026, 5, 1);
const THINKING_MS = 12_000;

export function recordedWork(source: WorkSource, lines: readonly string[], seed = 1): string {
  if ('folder' in source) {
    const lesson = lessonOf(source.folder);
    const { progress, options } = startedAt(lesson, { type: 'start', task: 0 }, { calendarMs: DATE_MS });
    const [recorder, run] = [
      new LessonRecorder(progress, options, { type: 'start', task: 0 }),
      new LessonRun(progress, lesson.files),
    ];
    for (const line of lines) {
      run.wait(THINKING_MS);
      recorder.noteCommand(line, run.type(line).exitCode);
    }
    return recorder.work.text;
  }
  const { cluster, files, recorder } = createDesk(taskOf(source, seed), source.samples, DATE_MS).desk;
  const shell = shellWith(cluster, files);
  for (const line of lines) {
    cluster.runUntil(cluster.nowUs + THINKING_MS * 1000);
    recorder.note({ type: 'command', line, exitCode: shell.run(`cd; ${runnable(line)}`).exitCode });
  }
  return recorder.text({ seed, files: copyUserFiles(shell.computer.files) });
}
