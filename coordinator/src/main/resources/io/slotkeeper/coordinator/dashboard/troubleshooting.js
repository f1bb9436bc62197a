// Links each reason code to its entry in docs/troubleshooting.md. The coordinator serves a copy of that page, so the
// links work without internet access. The Markdown is turned into text nodes and is never parsed as HTML.

import { Component, h } from './preact.js';
import { show } from './dialog.js';

const PAGE_URL = '/dashboard/troubleshooting.md';
const TIMEOUT_MILLIS = 10_000;

/** Returns the other cells of the table row whose first cell names the code, or undefined if there is no such row. */
function findTableRow(lines, code) {
  const rows = lines.filter((line) => line.startsWith('|')).map((line) => line.split('|').slice(1, -1));
  return rows.find(([codes = '']) => codes.split(/\W+/).includes(code))?.slice(1).join('\n\n');
}

/** Returns the Markdown between the code's heading and the next heading. A code without a heading may have a table row. */
function findEntry(page, code) {
  const lines = page.split(/\r?\n/);
  const start = lines.findIndex((line) => /^#+ /.test(line) && line.replace(/[#`\s]/g, '') === code);
  if (start < 0) return findTableRow(lines, code);
  let inCodeBlock = false;
  const rest = lines.slice(start + 1);
  const end = rest.findIndex((line) => {
    if (line.startsWith('```')) inCodeBlock = !inCodeBlock;
    return !inCodeBlock && /^#+ /.test(line);
  });
  return rest.slice(0, end < 0 ? undefined : end).join('\n');
}

/** Renders code spans, bold text and links. A link to another page becomes its label and the name of that page. */
function renderInline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\[[^\]]+\]\([^)]+\))/).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('`')) return h('code', null, part.slice(1, -1));
    if (part.startsWith('**')) return h('b', null, part.slice(2, -2));
    const [, label, file] = part.match(/^\[([^\]]+)\]\(([^#)]*)/);
    const plainLabel = label.replaceAll('`', '');
    if (!file) return /^[A-Z_]+$/.test(plainLabel) ? h(ReasonCode, { code: plainLabel }) : plainLabel;
    const location = file.includes(':') ? file : `docs/${file}`;
    return plainLabel === file ? location : `${plainLabel} (${location})`;
  });
}

/** Renders code blocks and paragraphs. Wrapped lines are joined, and each list item keeps its own line. */
function renderBlocks(markdown) {
  return markdown.split(/^```.*$/m).map((block, index) => {
    if (index % 2 === 1) return h('pre', null, block.trim());
    const paragraphs = block.split(/\n{2,}/).map((paragraph) => paragraph.trim()).filter(Boolean);
    return paragraphs.map((paragraph) => h('p', null, renderInline(paragraph.replace(/\n(?!- |\d+\. ) */g, ' '))));
  });
}

class TroubleshootingEntry extends Component {
  async componentDidMount() {
    const { code } = this.props;
    try {
      const response = await fetch(PAGE_URL, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
      if (!response.ok) throw new Error(`HTTP status ${response.status}`);
      const entry = findEntry(await response.text(), code);
      this.setState({ markdown: entry ?? `The troubleshooting guide has no entry for \`${code}\`.` });
    } catch (error) {
      this.setState({ markdown: `Could not load the troubleshooting guide (${error.message}). Look up \`${code}\` in docs/troubleshooting.md.` });
    }
  }

  render(_, { markdown = 'Loading …' }) {
    return h('div', { class: 'help', role: 'status' }, renderBlocks(markdown));
  }
}

/** A link that opens the code's entry in a dialog. Opened in a new tab, it shows the whole page as plain text. */
export function ReasonCode({ code }) {
  const open = (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    show(`Troubleshooting: ${code}`, () => h(TroubleshootingEntry, { code }));
  };
  return h('a', { class: 'reason', href: `${PAGE_URL}#${code.toLowerCase()}`, title: 'Open the troubleshooting entry', onClick: open }, code);
}
