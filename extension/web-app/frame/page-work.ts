// Gives the page of a lesson or of an exam its address, and its title in the header. Pure.
import { stepIdOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { ExamName } from '../../../lab-cluster/index.ts';
import type { ExamPage } from '../../../webview/exam/protocol.ts';
import { hashOf } from '../../../webview/home/routes.ts';
import type { Page } from '../../../webview/lesson/protocol.ts';
import type { Work } from '../early/header.ts';

/** Undefined for a page that names nothing, such as that of an exam that is starting. */
export function workOf(page: Page | ExamPage): Work | undefined {
  if ('entry' in page && page.entry.example)
    return { address: hashOf({ page: 'example', ...page.entry.example }), title: 'Example' };
  if ('entry' in page)
    return { address: hashOf({ page: 'step', step: stepIdOf(page.entry) }), title: page.entry.title };
  if (page.kind === 'practice')
    return { address: hashOf({ page: 'step', step: `task/${page.task.name}` }), title: page.task.title };
  return 'exam' in page ? { address: examAddress(page.exam), title: `${page.exam} mock exam` } : undefined;
}

export function examAddress(exam: ExamName): string {
  return `#/exam/${exam.toLowerCase()}`;
}
