// Collects what speaks for the ports of a program that does not run. EXPOSE alone is only a note, and is often out of
// date.
import type { ProjectImage } from '../../../components/node/images/image-definition.ts';
import type { Stage } from '../build/stage.ts';
import type { ProjectOrder } from './project-order.ts';

const NAMED_PORT =
  /(?:(?<!im|ex|sup|re|view)port|listen|bind|addr|urls|serve|\.run\(|0\.0\.0\.0| -p )[^\n\d]{0,40}(?:[\d.]{7,15}["', :]{1,4})?(\d{2,5})(?![\w.])/gi;
/** `process.env.PORT || 3000`, or `getenv("PORT", "3000")`. */
const DEFAULT_OF_VARIABLE = /(?:env\.PORT\)? *(?:\|\||\?\?)|\(["']PORT["'],) *["']?(\d{2,5})\b/g;
/** Manifests and instructions repeat the port that is to be checked. */
const OF_PROGRAMS =
  /(?:\.(?:[cm]?[jt]s|py|go|rs|rb|java|kt|cs|php|exs?|sh|conf|template|properties|toml|ini|json)|\/(?:application|config|bootstrap)[\w-]*\.ya?ml|\/www)$/;
/** Where programs listen unless they are told otherwise. */
const DEFAULTS: readonly (readonly [RegExp, readonly number[]])[] = [
  [/java|jdk|jre|tomcat|http-server|unprivileged/, [8080]],
  [/dotnet/, [80, 8080]],
  [/nginx|apache|httpd|caddy/, [80]],
  [/fpm/, [9000]],
  [/[gu][uv]n?icorn|runserver|artisan/, [8000]],
  [/python|flask/, [5000]],
  [/npm|yarn|serve\b|rails|server\.js/, [3000]],
];
/** These scripts of package.json do not use the usual port of npm. */
const DEVELOPMENT_SERVERS = [
  [/^vite(?: dev| serve)?(?: -[^&|;]*)?$/, 5173],
  [/^ng serve[^&|;]*$/, 4200],
] as const;
const MAX_PORTS = 30;

export function portEvidence(
  { recipe, base }: Stage,
  command: readonly string[],
  { context, use }: ProjectOrder,
  script: string | undefined,
): Pick<ProjectImage, 'ports' | 'otherPorts' | 'hasFixedPorts' | 'defaultPort'> {
  const { settings } = recipe;
  const portsIn = (texts: readonly string[]): readonly number[] =>
    texts
      .flatMap((text) => [...text.matchAll(NAMED_PORT)].map(([, port]) => Number(port)))
      .filter((port) => port >= 80 && port < 65_536);
  const line = command.join(' ');
  const told = portsIn([
    line,
    ...settings.env.filter((variable) => /^(?:(?:SERVER_|HTTP_|APP_)?PORT|ASPNETCORE_\w+)=/.test(variable)),
  ]);
  const exposed = settings.ports.filter((port) => port.endsWith('/tcp')).map((port) => Number.parseInt(port, 10));
  const ports = [...new Set(exposed.length > 0 ? exposed : /wait/.test(line) ? [] : told)].slice(0, MAX_PORTS);
  const sources = [...context.contents].flatMap(([path, text]) => (OF_PROGRAMS.test(path) ? [text] : []));
  const named = [...told, ...portsIn([...settings.env, ...sources])];
  const isConfirmed = ports.some((port) => named.includes(port));
  const ofScript = DEVELOPMENT_SERVERS.find(([server]) => server.test(script ?? ''))?.[1];
  const usual = isConfirmed
    ? []
    : ofScript !== undefined
      ? [ofScript]
      : DEFAULTS.flatMap(([program, numbers]) => (program.test(`${recipe.base} ${line}`) ? numbers : []));
  const isVisible = !use.hasHiddenSettings && !context.unread.some((path) => path.includes('/.env'));
  const [defaultPort, rival] = new Set(
    sources.flatMap((text) => [...text.matchAll(DEFAULT_OF_VARIABLE)].map(([, port]) => Number(port))),
  );
  return {
    ports,
    otherPorts: [...new Set([...(base.ports ?? []), ...usual, ...named])]
      .filter((port) => !ports.includes(port))
      .slice(0, MAX_PORTS),
    hasFixedPorts: isConfirmed && isVisible,
    ...(isVisible && defaultPort !== undefined && rival === undefined && { defaultPort }),
  };
}
