// Reads walkthroughs/answers/. Each file gives a page of the manual, and a lesson with one task, which is its example.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { root } from './paths.mjs';

const FOLDER = path.join(root, 'walkthroughs/answers');
const TOPICS = {
  concepts: 'What is it?',
  choices: 'Which one do I need?',
  problems: 'What went wrong?',
  tasks: 'How do I…?',
};

export function answerFiles() {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.yaml'));
  return files
    .sort()
    .map((file) => ({ name: path.basename(file, '.yaml'), source: readFileSync(path.join(FOLDER, file), 'utf8') }));
}

export function readAnswers() {
  return answerFiles().map(({ name, source }) => ({ name, ...parse(source) }));
}

export function answerPage({ name, title, topic, text, asked, docs, lesson, example }) {
  const answer = { docs, lesson: `lesson/${lesson}`, situation: example.situation, isProblem: topic === 'problems' };
  return { id: `answers/${name}`, title, markdown: text.trim(), asked, answer };
}

/** The answers in the manual's contents. */
export function answersPart(answers) {
  const entriesOf = (topic) =>
    answers
      .filter((answer) => answer.topic === topic)
      .map(({ name, title }) => ({ place: `answers/${name}`, label: title }));
  return {
    title: 'Answers',
    topics: Object.entries(TOPICS).map(([topic, title]) => ({ title, entries: entriesOf(topic) })),
  };
}

/** The files of the example's lesson. */
export function exampleFolder({ title, docs, example }) {
  const {
    cluster,
    picture = 'application',
    inside,
    files = {},
    start,
    situation,
    look,
    change,
    goal,
    explanation,
  } = example;
  const [open] = Object.keys(files);
  const task = {
    title,
    open,
    inside,
    ...(change.run === undefined
      ? editTask(change, open)
      : { text: `${change.say}\n\n${block(change.run)}`, solution: change.run }),
    goals: [lessonGoal(goal)],
    explanation: `${explanation}\n\n${block(look)}`,
  };
  const problem = `${situation}\n\n${block(look)}`;
  const lesson = {
    title,
    problem,
    docs,
    cluster: { kubernetes: 'latest', workers: 2, ...cluster },
    picture,
    start,
    tasks: [task],
  };
  const placed = Object.entries(files).map(([name, text]) => [`files/${name}`, text]);
  return { 'lesson.yaml': JSON.stringify(lesson), ...Object.fromEntries(placed) };
}

/** With `rolledOut`, the Deployment has pods, and all of them are ready and of its newest template. */
function lessonGoal({ title, rolledOut, ...check }) {
  if (rolledOut !== true) return { title, ...check };
  const counts = ['replicas', 'updatedReplicas', 'readyReplicas'].map(
    (count) => `object.status.${count} == object.spec.replicas`,
  );
  const where = [
    'object.spec.replicas > 0',
    'object.status.observedGeneration == object.metadata.generation',
    ...counts,
  ].join(' && ');
  return { title, all: [check, { object: check.object, where, wanted: 'a finished rollout' }] };
}

/** The page can run the solution in the terminal, so it needs no editor. */
function editTask({ from, to }, file) {
  // A second run must not turn 8080 into 808080.
  const pattern = from.replace(/[$.*[\]]/g, '\\$&') + (to.includes(from) ? '$' : '');
  return {
    text: `In \`${file}\`, change \`${from}\` to \`${to}\`, and apply it.`,
    reveal: from,
    solution: `sed -i 's|${pattern}|${to}|' ${file} && kubectl apply -f ${file}`,
  };
}

function block(script) {
  return `\`\`\`sh\n${script.trim()}\n\`\`\``;
}
