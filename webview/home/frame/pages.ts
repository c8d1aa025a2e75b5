// Chooses the page of a route.
import type { TemplateResult } from 'lit';
import { isNewLearner } from '../../../lab-cluster/features/paths/path-state.ts';
import { examsPage } from '../exams/exams-page.ts';
import { firstPage } from '../first/first-page.ts';
import { pathPage } from '../path/path-page.ts';
import { returnPage } from '../return/return-page.ts';
import { reviewPage } from '../review/review-page.ts';
import type { Route } from '../routes.ts';
import { handInPage } from '../teach/hand-in-page.ts';
import { teachPage } from '../teach/teach-page.ts';
import type { HomeContext } from './context.ts';

export function pageOf(context: HomeContext, route: Route): TemplateResult {
  if (route.page === 'review') return reviewPage(context, route);
  if (route.page === 'exams') return examsPage(context);
  if (route.page === 'teach') return teachPage(context);
  if (route.page === 'hand-in') return handInPage(context, route.subject);
  if (route.page === 'paths') return pathPage(context, route);
  return isNewLearner(context.state.memory) ? firstPage(context) : returnPage(context);
}
