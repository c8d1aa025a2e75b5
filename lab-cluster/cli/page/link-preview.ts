// The title, description and picture that chat apps and search engines show for a link to the web app.

/** The picture needs the page's public address, because Open Graph allows no relative one. */
export interface LinkPreview {
  readonly pageUrl: string;
  /** A PNG file. */
  readonly picture: Buffer;
}

export const PREVIEW_PICTURE = 'link-preview.png';
const TITLE = 'Learning Lab for Kubernetes';
const DESCRIPTION =
  'See what Kubernetes does, and why. Paste a manifest or type a command, and watch a simulated cluster at work in your browser.';
const PICTURE_TEXT = 'A Service sends visitors to five pods on three nodes.';

/**
 * Returns the elements for the page's head. There is no `og:url`, because some apps would open that address instead of
 * the shared link, and lose its fragment.
 */
export function previewHtml(preview: LinkPreview | undefined): string {
  const properties = {
    type: 'website',
    title: TITLE,
    description: DESCRIPTION,
    ...(preview && { image: pictureUrl(preview.pageUrl), 'image:alt': PICTURE_TEXT }),
  };
  return [
    `<title>${TITLE}</title>`,
    `<meta name="description" content="${DESCRIPTION}">`,
    ...Object.entries(properties).map(([name, text]) => `<meta property="og:${name}" content="${text}">`),
    `<meta name="twitter:card" content="${preview === undefined ? 'summary' : 'summary_large_image'}">`,
  ].join('\n');
}

function pictureUrl(pageUrl: string): string {
  if (!/^https?:\/\/[^\s"<>&?#/][^\s"<>&?#]*$/.test(pageUrl))
    throw new Error(`The public address must look like https://example.com/kubelab/, but it is "${pageUrl}".`);
  return `${pageUrl.replace(/\/$/, '')}/${PREVIEW_PICTURE}`;
}
