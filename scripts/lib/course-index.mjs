// Lists the lessons, drills and exam tasks in walkthroughs/, so that the extension can show them without reading each
// one.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { root } from './paths.mjs';

/** The entries of extension/lessons/catalog.ts, in the order of the folder names. */
export function courseIndex() {
  return ['lessons', 'drills'].flatMap((part) => {
    const parent = path.join(root, 'walkthroughs', part);
    const names = existsSync(parent)
      ? readdirSync(parent).filter((name) => existsSync(path.join(parent, name, 'lesson.yaml')))
      : [];
    return names.sort().map((name, index) => {
      const lesson = parse(readFileSync(path.join(parent, name, 'lesson.yaml'), 'utf8'));
      const { kind = 'lesson', title, chapter = '', summary = '', minutes = 10, exams = [], tasks } = lesson;
      const place = {
        id: `${part}/${name.replace(/^\d+-/, '')}`,
        folder: `walkthroughs/${part}/${name}`,
        number: index + 1,
      };
      const optionalTasks = tasks.filter((task) => task.optional).length || undefined;
      const taskTitles = tasks.map((task) => task.title);
      return {
        ...place,
        kind,
        title,
        chapter,
        summary,
        minutes,
        exams,
        taskTitles,
        optionalTasks,
        addedTasks: addedTasksOf(lesson),
        lesson: lesson.lesson,
        project: lesson.project,
        continues: lesson.continues,
      };
    });
  });
}

/** Counts the required tasks that the lesson's earlier revisions remove. */
function addedTasksOf({ tasks, earlier = {} }) {
  const first = [...tasks];
  for (const [field, value] of Object.values(earlier).flatMap(Object.entries)) {
    const [, index] = /^tasks\[(\d+)\]$/.exec(field) ?? [];
    if (index !== undefined && value === null) first.splice(Number(index), 1);
  }
  return tasks.filter((task) => !task.optional && !first.includes(task)).length || undefined;
}

/** The `TaskEntry` of each exam task, in the order of the file names. */
export function examIndex() {
  const folder = path.join(root, 'walkthroughs', 'exam-tasks');
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
  return files.sort().map((file) => {
    const { title, items, lesson, minutes = 6 } = parse(readFileSync(path.join(folder, file), 'utf8'));
    return { name: path.basename(file, '.yaml'), title, items, lesson, minutes };
  });
}

/** Home shows these paths first, in this order. */
const PATH_ORDER = ['works', 'build', 'project', 'developer', 'ckad', 'cka'];

/** The `PathFile` of each path. */
export function pathIndex() {
  const folder = path.join(root, 'walkthroughs', 'paths');
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.yaml')) : [];
  const names = files.sort().map((file) => path.basename(file, '.yaml'));
  const ordered = new Set([...PATH_ORDER.filter((name) => names.includes(name)), ...names]);
  return [...ordered].map((name) => ({ name, ...parse(readFileSync(path.join(folder, `${name}.yaml`), 'utf8')) }));
}

/**
 * The size of each file of the lessons, drills and samples. VS Code for the web cannot list the folders of an
 * extension.
 */
export function walkthroughSizes() {
  const folder = path.join(root, 'walkthroughs');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) =>
    name.replaceAll(path.sep, '/'),
  );
  const sizes = names.sort().flatMap((name) => {
    const facts = statSync(path.join(folder, name));
    return facts.isFile() && /^(lessons|drills|samples)\//.test(name) ? [[name, facts.size]] : [];
  });
  return Object.fromEntries(sizes);
}
