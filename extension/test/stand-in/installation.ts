// The temporary folders of a test: the installed extension, its storage and the workspace.
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { parse } from 'yaml';
import { courseIndex, examIndex, pathIndex } from '../../../scripts/lib/course-index.mjs';
import { Course } from '../../lessons/course.ts';
import { Uri } from './values.ts';

type Texts = Readonly<Record<string, string>>;

export interface Contents {
  /** The files of the workspace. */
  readonly files?: Texts;
  /** The files of the course, such as `lessons/pods/lesson.yaml`. */
  readonly course?: Texts;
  /** Copies the samples of the repository. */
  readonly hasSamples?: boolean;
  /** Installs the whole course of the repository, with its samples, in place of `course`. */
  readonly hasRealCourse?: boolean;
}

export class Installation {
  readonly root = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'kubelab-window-')));
  readonly #courseBundle = this.path('extension/dist/extension/course.cjs');

  constructor({ files = {}, course = {}, hasSamples = false, hasRealCourse = false }: Contents) {
    mkdirSync(this.path('shop'));
    this.#write('shop', files);
    this.#write('extension/walkthroughs', course);
    const pages = {
      'webview/main.js': 'clusterView()',
      'webview/boxes.js': 'openBoxes()',
      'webview/tour.js': 'tourPage()',
      'webview/lesson.js': 'lessonPage()',
      'webview/app-page.js': 'appPage()',
      'webview/events.js': 'eventsPage()',
      'webview/exam.js': 'examPage()',
      'webview/home.js': 'homePage()',
      'webview/manual.js': 'manualPage()',
      'webview/rehearsal.js': 'rehearsalPage()',
    };
    this.#write('extension/dist', {
      ...pages,
      'extension/course.cjs': '',
      'extension/course.json': JSON.stringify(indexOf(course)),
    });
    this.#write('extension/dist', { 'extension/exam-tasks.json': JSON.stringify(examIndexOf(course)) });
    this.#write('extension/dist', { 'extension/paths.json': JSON.stringify(pathIndexOf(course)) });
    const manual = JSON.stringify({
      introduction: '',
      parts: [],
      pages: [],
      pictures: { 'a.png': { width: 1, height: 1 } },
    });
    this.#write('extension/dist/manual', { 'manual.json': manual, 'pictures/a.png.txt': 'data:a' });
    const samples = path.join(import.meta.dirname, '../../../walkthroughs/samples');
    if (hasSamples) cpSync(samples, this.path('extension/walkthroughs/samples'), { recursive: true });
    if (hasRealCourse) this.#installRealCourse();
    // The bundle of the course gets the code that the test has loaded.
    Object.assign(createRequire(this.#courseBundle)(this.#courseBundle) as object, { Course });
  }

  path(name: string): string {
    return path.join(this.root, name);
  }

  /** Makes the paths in a text the same on every computer. */
  withoutPaths(text: string): string {
    const uri = Uri.file(this.root);
    const forms = [
      String(uri),
      uri.toString(true),
      JSON.stringify(uri.fsPath).slice(1, -1),
      uri.path,
      uri.fsPath,
      this.root,
    ];
    const home = Uri.file(homedir()).fsPath + path.sep;
    return forms
      .reduce((rest, form) => rest.replaceAll(form, '~'), text)
      .replace(/~[^\s"]*/g, (found) => found.replace(/\\+/g, '/'))
      .replaceAll(`· ${home}`, '· HOME/');
  }

  remove(): void {
    delete createRequire(this.#courseBundle).cache[this.#courseBundle];
    rmSync(this.root, { recursive: true, force: true, maxRetries: 5 });
  }

  #installRealCourse(): void {
    cpSync(path.join(import.meta.dirname, '../../../walkthroughs'), this.path('extension/walkthroughs'), {
      recursive: true,
    });
    this.#write('extension/dist/extension', {
      'course.json': JSON.stringify(courseIndex()),
      'exam-tasks.json': JSON.stringify(examIndex()),
      'paths.json': JSON.stringify(pathIndex()),
    });
  }

  #write(folder: string, files: Texts): void {
    for (const [name, text] of Object.entries(files)) {
      const file = this.path(`${folder}/${name}`);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  }
}

function indexOf(course: Texts): readonly object[] {
  return ['lessons/', 'drills/'].flatMap((part) =>
    Object.entries(course)
      .filter(([name]) => name.startsWith(part) && name.endsWith('/lesson.yaml'))
      .map(([name, text], index) => {
        const { tasks, ...head } = parse(text) as { readonly tasks: readonly { readonly title: string }[] };
        const id = path.posix.dirname(name);
        const place = { id, folder: `walkthroughs/${id}`, number: index + 1 };
        return {
          kind: 'lesson',
          chapter: '',
          summary: '',
          exams: [],
          ...head,
          ...place,
          taskTitles: tasks.map(({ title }) => title),
        };
      }),
  );
}

function pathIndexOf(course: Texts): readonly object[] {
  const files = Object.entries(course).filter(([name]) => name.startsWith('paths/'));
  return files.map(([name, text]) => ({ ...(parse(text) as object), name: path.posix.basename(name, '.yaml') }));
}

function examIndexOf(course: Texts): readonly object[] {
  const files = Object.entries(course).filter(([name]) => name.startsWith('exam-tasks/'));
  return files.map(([name, text]) => ({
    minutes: 6,
    ...(parse(text) as object),
    name: path.posix.basename(name, '.yaml'),
  }));
}
