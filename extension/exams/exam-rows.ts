// The rows of the Lessons view for the mock exams, and for their tasks by exam and domain. Pure.
import {
  curricula,
  domainOf,
  EXAM_NAMES,
  EXAM_TITLES,
  type ExamName,
  type TaskEntry,
} from '../../lab-cluster/index.ts';
import type { LessonRow } from '../lessons/lesson-rows.ts';
import type { Records } from '../lessons/saved-progress.ts';

/** The ids under which the progress is saved. */
export const examId = (exam: ExamName): string => `exams/${exam}`;
export const examTaskId = (name: string): string => `exam-tasks/${name}`;

/** `running`: the id of the exam or task that runs. */
export function examRows(
  entries: readonly TaskEntry[],
  records: Records,
  running: string | undefined,
): readonly LessonRow[] {
  if (entries.length === 0) return [];
  const isDone = (id: string): boolean => records.get(id)?.isFinished === true;
  const markOf = (id: string): NonNullable<LessonRow['mark']> =>
    id === running ? 'current' : isDone(id) ? 'done' : 'open';
  const group = (
    id: string,
    label: string,
    members: readonly TaskEntry[],
    children: readonly LessonRow[],
  ): readonly LessonRow[] => {
    const description = `${members.filter(({ name }) => isDone(examTaskId(name))).length}/${members.length}`;
    return members.length === 0 ? [] : [{ id, label, description, children, isCurrent: false }];
  };
  const exams = EXAM_NAMES.map((exam): LessonRow => {
    const id = examId(exam);
    const best = records.get(id)?.score?.points;
    const description = id === running ? 'running' : best === undefined ? '2 hours' : `best ${best} %`;
    const runs = ['kubelab.startExam', exam] as const;
    return {
      id,
      label: `${exam} mock exam`,
      description,
      mark: markOf(id),
      tooltip: EXAM_TITLES[exam],
      runs,
      isCurrent: id === running,
    };
  });
  const practice = EXAM_NAMES.flatMap((exam) => {
    const ofExam = entries.filter(({ items }) => domainOf(exam, items) !== undefined);
    const domains = curricula[exam].flatMap((domain) => {
      const members = ofExam.filter(({ items }) => domainOf(exam, items) === domain);
      const rows = members.map(({ name, title, minutes }): LessonRow => {
        const runs = ['kubelab.practiseExamTask', name] as const;
        return {
          id: `${exam} ${name}`,
          label: title,
          description: `${minutes} min`,
          mark: markOf(examTaskId(name)),
          runs,
          isCurrent: false,
        };
      });
      return group(`domain ${exam} ${domain.title}`, domain.title, members, rows);
    });
    return group(`tasks ${exam}`, `${exam} tasks to practise`, ofExam, domains);
  });
  return [
    {
      id: 'exams',
      label: 'Mock exams',
      description: '',
      children: [...exams, ...practice],
      isCurrent: exams.some(({ isCurrent }) => isCurrent),
    },
  ];
}
