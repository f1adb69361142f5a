// Updates the page in place, so that the scroll position, the focus, the selection and open <details> stay.
// Without JavaScript, the page's <noscript> reloads it instead.
'use strict';

const TIMEOUT_MILLIS = 15000;

const isSameKind = (old, fresh) => old.nodeName === fresh.nodeName && old.id === fresh.id;

function patchAttributes(old, fresh) {
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === 'open' || value === old.getAttribute(name)) continue;
    if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
}

// Changes only what differs. An element with an id is found again, also if others have come or gone before it.
function patch(old, fresh) {
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return;
  }
  patchAttributes(old, fresh);
  const wanted = [...fresh.childNodes];
  const ids = new Set(wanted.map(node => node.id));
  for (const child of [...old.children]) {
    if (child.id && !ids.has(child.id)) child.remove();
  }
  let next = old.firstChild;
  for (const node of wanted) {
    const match = node.id ? findFrom(next, node) : next;
    if (!match || !isSameKind(match, node)) {
      old.insertBefore(node, next);
      continue;
    }
    while (next !== match && !next.id) next = dropNode(next);
    if (next === match) next = next.nextSibling;
    else old.insertBefore(match, next);
    patch(match, node);
  }
  while (next) next = dropNode(next);
}

function findFrom(first, fresh) {
  let node = first;
  while (node && !isSameKind(node, fresh)) node = node.nextSibling;
  return node;
}

// Returns the node that followed it.
function dropNode(node) {
  const following = node.nextSibling;
  node.remove();
  return following;
}

async function refresh() {
  try {
    const answer = await fetch(location.href, { redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
    const version = fresh.body.dataset.version;
    if (version === document.body.dataset.version) {
      document.title = fresh.title;
      patch(document.body, fresh.body);
    } else if (version || answer.status < 500) {
      // Quorate was upgraded, or a proxy wants a new login.
      location.reload();
    } else {
      document.getElementById('offline').hidden = false;
    }
  } catch {
    document.getElementById('offline').hidden = false;
  }
  schedule();
}

function schedule() {
  const seconds = Number(document.body.dataset.refresh);
  if (seconds > 0) setTimeout(refresh, 1000 * seconds);
}

schedule();
