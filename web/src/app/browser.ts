/**
 * Keep or remove the sentence for old browsers. It is in `index.html`, so that it also shows where this script cannot run;
 * until then `base.css` hides it in current browsers. The client starts either way, since much of it may still work.
 */
export function checkBrowser(): void {
  const notice = document.getElementById('old-browser')
  // `:focus-visible` came with Chrome 86 and Safari 15.4, `<dialog>` with Firefox 98.
  if (CSS.supports('selector(:focus-visible)') && 'HTMLDialogElement' in window) notice?.remove()
  else notice?.classList.add('confirmed')
}
