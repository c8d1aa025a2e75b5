// The styles of a page's text: headings, links, code, tables and pictures.
import { addStyles } from '../theme/styles.ts';
import styles from './prose-styles.css' with { type: 'text' };

addStyles(styles);
