// Gives functions their second name, such as `mustFirst` for `first`.
import type { TemplateFunctions } from '../../go-template/template-function.ts';

/**
 * For functions whose two forms do the same: the one panics and the other returns an error, and a template reports both
 * alike.
 */
export function withMustNames(functions: TemplateFunctions): TemplateFunctions {
  const others = Object.entries(functions).map(
    ([name, each]) => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, each] as const,
  );
  return { ...functions, ...Object.fromEntries(others) };
}
