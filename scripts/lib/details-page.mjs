// Turns media/details.md into the page that VS Code's Extensions view shows. That view loads pictures only from https
// addresses: it removes relative and data: sources, and it cannot open relative links.
import path from 'node:path';

/**
 * The addresses under which a repository's files can be read as pictures and as pages. Throws an error for an unusable
 * address.
 */
export function publicAddresses(text) {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'https:' || url.href !== url.origin + url.pathname) {
    throw new Error(`--public-url needs an https address without a user, query or fragment, not "${text}".`);
  }
  // A parenthesis would end a Markdown link.
  const base = url.href.replace(/\/+$/, '').replaceAll('(', '%28').replaceAll(')', '%29');
  const repository = /^(https:\/\/github\.com\/[^/]+\/[^/]+?)(?:\.git)?$/.exec(base)?.[1];
  return repository
    ? { pictures: `${repository}/raw/HEAD`, pages: `${repository}/blob/HEAD` }
    : { pictures: base, pages: base };
}

/** For package.json. Only on GitHub does the address of the bug reports follow from that of the repository. */
export function repositoryFields(publicUrl) {
  if (publicUrl === undefined) return {};
  const { pages } = publicAddresses(publicUrl);
  const onGitHub = /^(https:\/\/github\.com\/.*)\/blob\/HEAD$/.exec(pages)?.[1];
  return onGitHub
    ? { repository: { type: 'git', url: `${onGitHub}.git` }, bugs: { url: `${onGitHub}/issues` } }
    : { repository: { url: pages } };
}

/** Without `addresses`, pictures are left out and links become text. */
export function detailsPage(source, addresses) {
  const page = source
    .replaceAll('\r\n', '\n')
    .replace(/(!?)\[([^\]]+)\]\((?!https:)([^)]+)\)/g, (_, isPicture, text, target) => {
      if (addresses === undefined) return isPicture ? '' : text;
      return `${isPicture}[${text}](${isPicture ? addresses.pictures : addresses.pages}/${path.posix.join('media', target)})`;
    });
  return page.replace(/\n{3,}/g, '\n\n');
}
