// `kubelab lesson check NAME.path.yaml`: reads a path, and looks for its steps beside the file and in the course.
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeText, shownText } from '../base/text/file-text.ts';
import { readBytes } from '../manifests/validation/manifest-file.node.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { LESSON_FILE, readPath } from '../index.ts';
import { filesBelow } from './lesson-folder.ts';
import { packageFolder } from './package-folder.ts';

export function isPathFile(named: string): boolean {
  return named.endsWith('.path.yaml') || /(?:^|[/\\])paths[/\\](?!lesson\.yaml)[^/\\]+\.yaml$/.test(named);
}

/** Throws an error with the problems of the path. */
export function checkPath(file: string, output: Output): void {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) throw new Error(`"${file}" is not a file`);
  const text = decodeText(readBytes(file), file);
  const read = readPath(path.basename(file), text, [...stepsBelow(path.dirname(file)), ...courseSteps()]);
  if ('problems' in read) throw new Error(read.problems.map((problem) => `${file}: ${problem}`).join('\n'));
  output.out(`${read.path.title} (${file})`);
  for (const [index, { title }] of read.path.stages.entries())
    output.out(`  ok    stages[${index}]: each step of "${title}" exists`);
}

/** A lesson counts even if it has problems. Its own check reports them. */
function stepsBelow(folder: string): readonly string[] {
  const files = filesBelow(folder).filter((name) => path.basename(name) === LESSON_FILE);
  return files.map((name) => {
    const file = path.resolve(folder, name);
    return `${/^kind:\s*["']?drill\b/m.test(shownText(readBytes(file))) ? 'drill' : 'lesson'}/${path.basename(path.dirname(file))}`;
  });
}

export function courseSteps(): readonly string[] {
  return Object.entries({ lesson: 'lessons', drill: 'drills', task: 'exam-tasks' }).flatMap(([kind, list]) => {
    const folder = path.join(packageFolder(), 'walkthroughs', list);
    return (existsSync(folder) ? readdirSync(folder) : []).map((name) => `${kind}/${path.basename(name, '.yaml')}`);
  });
}
