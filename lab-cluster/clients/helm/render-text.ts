// Runs Go templates with helm's functions outside a chart, as an ApplicationSet of Argo CD does.
import { ExecError } from '../go-template/frame.ts';
import { ParseError } from '../go-template/parser.ts';
import { TemplateSet } from '../go-template/template-set.ts';
import { fromJson } from '../go-template/values.ts';
import { createHelmFunctions } from './functions/registry.ts';
import { fixedRandom, PREVIEW_MS } from './preview-chart.ts';

/** The result gives undefined for a template that fails. */
export function createTextRenderer(): (text: string, data: unknown) => string | undefined {
  const set = new TemplateSet({
    functions: createHelmFunctions({ random: fixedRandom(), nowMs: PREVIEW_MS }),
    missingKey: 'invalid',
  });
  return (text, data) => {
    try {
      return set.temporarily(() => set.execute(set.add({ name: 'text', text }), fromJson(data)));
    } catch (error) {
      if (error instanceof ParseError || error instanceof ExecError) return undefined;
      throw error;
    }
  };
}
