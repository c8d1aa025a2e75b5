// What Explain says about a folder's result, and about a request that got no real page.
import { html, nothing } from 'lit';
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import type { ProjectResult } from '../../lab-cluster/pictures/result-types.ts';
import { section } from '../explanation/inspector-parts.ts';
import type { ExplainContent } from '../frame/screen.ts';
import type { FolderResult, KnownPage } from '../protocol.ts';
import { rich } from './report-parts.ts';

export function resultExplanation({ cluster, state, command }: FolderResult): ExplainContent {
  const result = state.type === 'done' ? state.result : undefined;
  const parts = () => {
    const sentences = html`<div class="report-explained">
      <p>The picture shows your files in your simulated cluster. We also ran them in a fresh one, and sent requests to your app, just as
        <code>${command}</code> does. ${result && countText(result)}</p>
      <p>${cluster.length > 0 ? cluster.join(' ') : 'Your files ask for no special kind of cluster, so we used the one that was running.'}</p>
      ${list(
        'What we supplied in place of your real cluster',
        result?.needs.flatMap(({ label, texts }) => (label === 'Room' ? [] : texts.map(rich))),
      )}
      ${list('What we assume', result?.assumptions)}${list('What we left out', result?.leftOut)}</div>`;
    return [sentences, nothing] as const;
  };
  return { title: 'How we got this result', parts };
}

export function knownExplanation({ route: { image } }: KnownPage): ExplainContent {
  const sentences = html`<div class="report-explained">
    <p>The request really went through the simulated network, with the rules that your files describe. So a wrong selector or a wrong
      port of a Service would have stopped it.</p>
    <p>Containers here don’t run real code, though. We can’t know what <code>${image}</code> would answer, and we don’t make a page up.
      To see it, apply the same files to a real cluster, such as kind or minikube.</p></div>`;
  return { title: 'Why there is no page', parts: () => [sentences, nothing] };
}

function countText({ workloads: { up, all } }: ProjectResult): string {
  if (all === 1) return `There, your workload ${up === 1 ? 'came' : 'didn’t come'} up.`;
  return all === 0 ? '' : `There, ${up} of your ${counted(all, 'workload')} came up.`;
}

function list(title: string, texts: readonly unknown[] = []): unknown {
  return texts.length === 0 ? nothing : section(title, html`<ul>${texts.map((text) => html`<li>${text}</li>`)}</ul>`);
}
