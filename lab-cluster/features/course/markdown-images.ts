// Finds Markdown images in the texts of a lesson. The lesson page shows none, because lessons are untrusted.
import type { Lesson, LessonTask } from './lesson.ts';

type FieldText = readonly [field: string, text: string];

/** Escaped characters, fenced blocks and spans of code. */
const LITERAL = /\\.|(`{1,9}|~~~).*?\1/gs;
const IMAGE = /!\[[^[\]]*\][([]/;

/** The fields as the lesson's file names them: `tasks[1].hints[0].say`. */
export function fieldsWithImages({ title, summary, use = '', misuse = '', tasks, review }: Lesson): readonly string[] {
  const texts = [
    ...Object.entries({ title, summary, use, misuse }),
    ...inList('tasks', tasks, textsOf),
    ...review.map((text, index): FieldText => [`review[${index}]`, text]),
  ];
  return texts.filter(([, text]) => IMAGE.test(text.replace(LITERAL, ' '))).map(([field]) => field);
}

function textsOf({ title, text, question, goals, hints, explanation, exam = '' }: LessonTask): readonly FieldText[] {
  return [
    ...Object.entries({
      title,
      text,
      explanation,
      exam,
      'question.given': question?.given ?? '',
      'question.ask': question?.ask ?? '',
    }),
    ...inList('question.choices', question?.choices ?? [], (choice) =>
      Object.entries({ text: choice.text, why: choice.why }),
    ),
    ...inList('goals', goals, (goal) => [['title', goal.title]]),
    ...inList('hints', hints, ({ say }) => [['say', say]]),
  ];
}

function inList<T>(name: string, items: readonly T[], read: (item: T) => readonly FieldText[]): readonly FieldText[] {
  return items.flatMap((item, index) =>
    read(item).map(([field, text]): FieldText => [`${name}[${index}].${field}`, text]),
  );
}
