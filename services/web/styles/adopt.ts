/**
 * Adds styles to a page. A view that is loaded on demand does this, because the build would put an imported style sheet
 * into the one CSS file that every visitor loads at the start.
 */
export function adoptStyles(styles: string, target: typeof globalThis = globalThis): void {
  const sheet = new target.CSSStyleSheet();
  sheet.replaceSync(styles);
  target.document.adoptedStyleSheets.push(sheet);
}
