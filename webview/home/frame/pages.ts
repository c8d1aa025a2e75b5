// Chooses the page of a route.
import { html, type TemplateResult } from 'lit';
import type { Route } from '../routes.ts';
import type { HomeContext } from './context.ts';

export function pageOf(context: HomeContext, route: Route): TemplateResult {
  if (route.page === 'review') return html`<h1>Review</h1>`;
  if (route.page === 'exams') return html`<h1>Exams</h1>`;
  if (route.page === 'teach') return html`<h1>Teach</h1>`;
  if (route.page === 'paths') return html`<h1>Paths</h1>`;
  return html`<h1>Home</h1><a href=${context.href({ page: 'step', step: 'lesson/what-a-cluster-is' })}>Start lesson 1</a>`;
}
