// Writes the report of a broken lesson, with the learner's attempt filled in. Pure.
import type { Lesson, LessonFolder, LessonState } from '../../lab-cluster/index.ts';
import type { CourseEntry } from '../../webview/lesson/protocol.ts';

export interface Attempt {
  readonly lesson: Lesson;
  readonly state: LessonState;
  readonly files: LessonFolder;
  readonly commands: readonly string[];
}

export interface ReportFacts {
  readonly entry: CourseEntry;
  /** Those of the extension and of VS Code. */
  readonly versions: string;
  readonly problems: readonly string[];
  readonly attempt: Attempt | undefined;
}

export function reportText({ entry, versions, problems, attempt }: ReportFacts): string {
  return `${[
    `# Broken ${entry.kind}: ${entry.title}`,
    '<!-- Nothing was sent. Remove what you do not want to share, and give this text to the author of the lesson. -->',
    `${entry.id}, ${versions}`,
    '## What I expected, and what happened',
    '(Write it here.)',
    ...(problems.length === 0 ? [] : ['## Problems', fenced(problems.join('\n'), 'text')]),
    ...(attempt === undefined ? [] : attemptParts(attempt)),
  ].join('\n\n')}\n`;
}

function attemptParts({ lesson, state, files, commands }: Attempt): readonly string[] {
  const tasks = state.tasks.flatMap(({ status, goals, answer }, index) => {
    const task = lesson.tasks[index];
    if (task === undefined || status === 'ahead') return [];
    const answered = answer === undefined ? [] : [`   - My answer: ${task.question?.choices[answer]?.text}`];
    const rows = goals.map(
      ({ isMet, found }, goal) =>
        `   - [${isMet ? 'x' : ' '}] ${task.goals[goal]?.title}${found === '' ? '' : `: ${found}`}`,
    );
    return [`${index + 1}. ${task.title} (${status})`, ...answered, ...rows];
  });
  const own = Object.entries(files).flatMap(([name, text]) =>
    text === lesson.files[name]
      ? [`${name} is unchanged.`]
      : [`### ${name}`, fenced(text, /\.ya?ml$/.test(name) ? 'yaml' : 'text')],
  );
  return [
    '## Tasks and goals',
    tasks.join('\n'),
    '## My commands',
    commands.length === 0 ? 'None.' : fenced(commands.join('\n'), 'sh'),
    ...(own.length === 0 ? [] : ['## My files', ...own]),
  ];
}

/** The fence is longer than any run of backticks in the text. */
function fenced(text: string, language: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length), 2);
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}
