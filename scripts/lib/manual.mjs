// Makes the manual of the packages from docs/: the contents, the pages without those on internals, and their pictures.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { transform } from 'esbuild';
import { parse } from 'yaml';
import { answerPage, answersPart, exampleFolder, readAnswers } from './answers.mjs';
import { writeGenerated } from './generated-file.mjs';
import { dist, root } from './paths.mjs';
import { searchedSteps } from './searched-steps.mjs';

export const SEARCH_INDEXES = 'manual/indexes.json';
const MANUAL = 'manual/manual.json';
const PAGE = /^docs\/((?:learn|teach|use|reference)\/[\w-]+)\.md$/;
const CONTENTS = 'docs/README.md';
const QUESTIONS = 'walkthroughs/manual-questions.yaml';
const COMMENT_LINE = /^<!--.*-->$/gm;

const readInRepository = (file) => readFileSync(path.join(root, file));

/** Leaves unchanged files untouched. */
export async function writeManual() {
  const { code } = await transform(readInRepository('lab-cluster/features/manual/sections.ts'), { loader: 'ts' });
  const manual = compileManual(await import(`data:text/javascript,${encodeURIComponent(code)}`));
  const answers = readAnswers();
  const folder = path.join(dist, 'manual/pictures');
  const pictures = new Map(Object.keys(manual.pictures).map((name) => [path.join(folder, `${name}.txt`), name]));
  for (const name of existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []) {
    const file = path.join(folder, name);
    if (statSync(file).isFile() && !pictures.has(file)) rmSync(file);
  }
  for (const [file, name] of pictures)
    writeGenerated(file, `data:${mediaTypeOf(name)};base64,${readInRepository(`media/${name}`).toString('base64')}`);
  const hasChanged = writeGenerated(path.join(dist, MANUAL), JSON.stringify(withTeaching(manual, answers)));
  if (hasChanged) rmSync(path.join(dist, SEARCH_INDEXES), { force: true });
  const examples = answers.map((answer) => [
    `answer/${answer.name}`,
    { title: answer.title, folder: exampleFolder(answer) },
  ]);
  writeGenerated(path.join(dist, 'manual/examples.json'), JSON.stringify(Object.fromEntries(examples)));
}

/** Call this after `writeManual`, and after the search is built. */
export function writeSearchIndexes() {
  const { help } = createRequire(import.meta.url)(path.join(dist, 'host/search.cjs'))({});
  const manual = JSON.parse(readFileSync(path.join(dist, MANUAL), 'utf8'));
  writeGenerated(path.join(dist, SEARCH_INDEXES), JSON.stringify(help.storedIndexesOf(manual)));
}

/** Adds the answers as pages. For the search, it adds the texts of the course, and the questions of the other pages. */
export function withTeaching(manual, answers = readAnswers()) {
  const part = answersPart(answers);
  const places = part.topics.flatMap(({ entries }) => entries.map(({ place }) => place));
  const pages = answers.map(answerPage).sort((a, b) => places.indexOf(a.id) - places.indexOf(b.id));
  const questions = parse(readInRepository(QUESTIONS).toString());
  return {
    ...manual,
    parts: [...manual.parts, part],
    pages: [...manual.pages, ...pages],
    steps: searchedSteps(),
    questions,
  };
}

/**
 * Returns the `Manual` of lab-cluster/features/manual/manual-types.ts. It takes the functions of `sections.ts`, because
 * Node doesn't import TypeScript below node_modules. `read` gets a path in the repository, and returns its bytes.
 */
export function compileManual({ linksIn, replaceLinks }, read = readInRepository) {
  const pictures = {};
  const textOf = (file) => read(file).toString().replaceAll('\r\n', '\n').replace(COMMENT_LINE, '');
  const notePicture = (name) => (pictures[name] = sizeOf(name, read(`media/${name}`)));
  const pageOf = (text, file) => splitTitle(replaceLinks(text, (link) => placedLink(link, file, notePicture)));
  const [top, ...chapters] = textOf(CONTENTS).split(/^## /m);
  const named = chapters.map((chapter) => partOf(chapter, linksIn)).filter(({ topics }) => topics.length > 0);
  const parts = [partOf(`\n${top}`, linksIn), ...named];
  const places = parts.flatMap(({ topics }) => topics.flatMap(({ entries }) => entries.map(({ place }) => place)));
  const pages = [...new Set(places.map((place) => place.replace(/#.*/, '')))].map((id) => {
    const file = `docs/${id}.md`;
    return { id, ...pageOf(textOf(file), file) };
  });
  return { introduction: pageOf(top, CONTENTS).markdown, parts, pages, pictures };
}

/** Each line is a topic. Its title is bold, or the first cell of a row. Neighbours without a title are one topic. */
function partOf(chapter, linksIn) {
  const [title, ...lines] = chapter.split('\n');
  const topics = [];
  for (const line of lines) {
    const entries = linksIn(line).flatMap(({ text: label, target }) => {
      const place = target && placeOf(target, CONTENTS);
      return place ? [{ place, label }] : [];
    });
    const topic = /^(?:- \*\*|\| )([^[|*]+?):?(?:\*\*| \|)/.exec(line)?.[1] ?? '';
    if (entries.length > 0 && topic === '' && topics.at(-1)?.title === '') topics.at(-1).entries.push(...entries);
    else if (entries.length > 0) topics.push({ title: topic, entries });
  }
  return { title, topics };
}

function splitTitle(text) {
  const [line, title] = /^# (.*)\n/m.exec(text);
  return { title: title.replaceAll('`', ''), markdown: text.replace(line, '').trim() };
}

/** A link to a file that the packages lack becomes text, and names that file. */
function placedLink({ text: label, target, isPicture }, file, notePicture) {
  if (!isPicture && /^https?:/.test(target)) return `[${label}](${target})`;
  const named = pathOf(target, file);
  if (isPicture) {
    notePicture(path.posix.relative('media', named));
    return `![${label}](${path.posix.relative('media', named)})`;
  }
  const place = placeOf(target, file);
  if (place !== undefined) return `[${label}](${place})`;
  const isPath = label.replaceAll('`', '').replace(/\/$/, '') === named;
  return isPath ? `${label} (in kubelab’s source)` : `${label} (\`${named}\` in kubelab’s source)`;
}

function pathOf(target, file) {
  return target.startsWith('#') ? file : path.posix.join(path.posix.dirname(file), target.replace(/\/?(?:#.*)?$/, ''));
}

function placeOf(target, file) {
  const named = pathOf(target, file);
  if (named === CONTENTS) return target.endsWith('#internals') ? undefined : '';
  const id = PAGE.exec(named)?.[1];
  return id && `${id}${/#.*/.exec(target)?.[0] ?? ''}`;
}

function mediaTypeOf(name) {
  return name.endsWith('.svg') ? 'image/svg+xml' : `image/${path.extname(name).slice(1)}`;
}

function sizeOf(name, bytes) {
  if (name.endsWith('.png')) return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
  if (name.endsWith('.gif')) return { width: bytes.readUInt16LE(6), height: bytes.readUInt16LE(8) };
  const svg = /^<svg [^>]*width="(\d+)" height="(\d+)"/.exec(bytes.toString());
  if (svg) return { width: Number(svg[1]), height: Number(svg[2]) };
  throw new Error(`The manual can show only PNG, GIF and SVG files with a size, not media/${name}`);
}
