// How Helm words the errors of Go's templates. Models the end of pkg/engine/engine.go.
import { ExecError } from '../../go-template/frame.ts';
import { ParseError } from '../../go-template/parser.ts';
import { CallError } from '../../go-template/template-function.ts';
import type { TemplateSource } from '../../go-template/trace.ts';

/** The chart itself refuses its values, with `required` or `fail`. */
export class RefusalError extends CallError {}

/** An error in the text that `tpl` got. */
export class TplError extends CallError {
  readonly source: TemplateSource;

  constructor(message: string, source: TemplateSource, cause: ParseError | ExecError) {
    super(message, { cause });
    this.source = source;
  }
}

/** The error and its causes, from the outermost. */
export function chainOf(error: Error): readonly Error[] {
  return error.cause instanceof Error ? [error, ...chainOf(error.cause)] : [error];
}

export function helmMessageOf(error: ParseError | ExecError, templateName: string): string {
  if (error instanceof ParseError)
    return `parse error at (${templateName}:${error.line}): ${error.textFor(templateName).split(': ').at(-1)}`;
  const chain = chainOf(error);
  const refusal = chain.find((link) => link instanceof RefusalError);
  if (refusal !== undefined) return `execution error at (${error.location}): ${refusal.message}`;
  // Helm lays out the calls one below the other only if every link is an error of a template.
  if (!chain.every(({ message }) => message.startsWith('template: '))) return error.message;
  return chain.map(paragraphOf).join('').trim();
}

function paragraphOf(link: Error): string {
  if (!(link instanceof ExecError)) return `${link.message}\n`;
  const rest = link.message.slice(`template: ${link.location}: `.length);
  const end = rest.indexOf('>: ');
  return `${link.location}\n  ${rest.slice(0, end + 2)}\n    ${rest.slice(end + 3).split(' template:')[0]}\n`;
}
