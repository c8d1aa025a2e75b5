// Answers a question of a terminal: with the files that changed in the editor, or when the user has closed the tab of a
// file.
import { TerminalFeed } from '../terminal-feed.ts';
import type { DownloadResult, FileUpdate } from '../../index.ts';
import { check, isMap, isText, isTexts, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

const isBytes = (value: unknown): boolean => isText(value) && !/[^\0-\xff]/.test(value);
const isUpdate = (value: unknown): boolean =>
  isMap(value) &&
  isText(value['path']) &&
  (typeof value['entry'] === 'boolean' || isBytes(value['entry'])) &&
  optional(whole).holds(value['mode']);
const isDownload = (value: unknown): boolean =>
  isMap(value) &&
  (value['ok'] === true ? isBytes(value['body']) && isMap(value['headers']) : isText(value['sentence']));

export const answerTerminal = defineMethod({
  name: 'answerTerminal',
  params: {
    question: whole,
    updates: optional(
      check<readonly FileUpdate[]>(
        'a list of paths with entries',
        (value) => Array.isArray(value) && value.every(isUpdate),
      ),
    ),
    content: optional(check<string>('bytes', isBytes)),
    download: optional(check<DownloadResult>('a response or a refusal', isDownload)),
    report: optional(check<readonly string[]>('a list of texts', isTexts)),
    problems: optional(check<readonly string[]>('a list of texts', isTexts)),
  },
  run(lab, { question, ...answer }) {
    lab.feature(TerminalFeed).use((computer) => computer.answer(question, answer));
    return null;
  },
});
