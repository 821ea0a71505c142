// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-3281130eb5de'
const FILES = ["/","/assets/AgreeWatch-oCHUzftF.js","/assets/Card-BZsya_3_.js","/assets/Cards-8UT_Z1tX.css","/assets/Cards-B0fmtzdr.js","/assets/CasePage-DS7pzpx8.css","/assets/CasePage-Dp_91DK4.js","/assets/CaseRows-CpmkalRS.css","/assets/CaseRows-D5ceald7.js","/assets/Certificate-BWVnczeg.js","/assets/Certificate-BpEi-eeb.css","/assets/CheckRows-DPJvcNxY.js","/assets/CheckRows-daqriITZ.css","/assets/Checks-CUAJO3KC.js","/assets/Decide-Dx7znIRS.css","/assets/Decide-QYJGQ2-b.js","/assets/Diary-CDJPCppJ.js","/assets/End-D2LOdHcf.js","/assets/Entries-Bpf_bZg0.js","/assets/Entries-D7CkXkDo.css","/assets/Entry-Dy5Q3FIF.css","/assets/Entry-szxJvoE8.js","/assets/Errand-BNWE_-yA.js","/assets/Errand-CE_Actq5.css","/assets/Finder-C6oeqwvY.js","/assets/Finder-CVNWTnOG.css","/assets/Frame-D_XJdsgL.css","/assets/Frame-DorqPeR5.js","/assets/Hearing-DFDsCWwn.js","/assets/Hearing-DgM7o81c.css","/assets/Home-CjT7m45O.js","/assets/Home-cXcCRkGK.css","/assets/Item-COCKSqUP.js","/assets/Item-Cefo0R03.css","/assets/Kept-CzNYhNj0.js","/assets/Kept-__i5r6OC.css","/assets/Listing-CIE7A2He.css","/assets/Listing-TM0qmCk7.js","/assets/Loop-FgunV0af.css","/assets/Loop-upFedcZD.js","/assets/Me-BW5CUSYG.css","/assets/Me-Du68AZAr.js","/assets/Messages-BGVZJ6QQ.css","/assets/Messages-BxbGdgGv.js","/assets/Near-82kR-KZ4.js","/assets/Notifications-BbJet3DW.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-DW1nDxZe.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-DR-8ZhCR.js","/assets/OrderPage-D2sCF_-a.css","/assets/OrderPage-D_isU1qc.js","/assets/Origin-D0243GtB.js","/assets/OwnData-D7o7X0Ew.js","/assets/OwnData-wX9JSzKt.css","/assets/Person-D4jxhYoG.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-C7NW9HZN.js","/assets/QrCode-BMJhDOHT.js","/assets/Records-Bi63Kdfb.js","/assets/Row-C2lhlqhL.css","/assets/Row-D91CK9qV.js","/assets/Sheet-C7zmcTD1.css","/assets/Sheet-KwMU7s8k.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-DvSATsxd.js","/assets/Today-BJqfQUHw.js","/assets/Today-DvPqexI3.css","/assets/Topic-1SpH8BPR.js","/assets/Topic-CnbBlex4.css","/assets/Volunteers-CLpy_nqQ.css","/assets/Volunteers-ez-lDqyr.js","/assets/Vote-B-ZD0R57.js","/assets/Vote-xb-eArr3.css","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-BZwwIScb.js","/assets/WatchPage-C2mlEfjm.js","/assets/Watches-ou-LHCSu.js","/assets/Watches-rAuHuKbZ.css","/assets/acting-CkG8yzVM.js","/assets/actions-RQojaiiG.js","/assets/attempt-CZ5yJ-iG.js","/assets/check-BDuyjPE4.js","/assets/draft-CYhv908F.js","/assets/en-CspFkRND.js","/assets/fetching-DqS6ozuj.js","/assets/index-BHhr3ETC.css","/assets/index-_0zZs0hT.js","/assets/listings-qEPTUBBq.js","/assets/names-DTbs06Zk.js","/assets/open-BkkpOOrg.js","/assets/origin-BmCweA6K.js","/assets/photo-DOp2THet.js","/assets/place-BR07ZHGM.js","/assets/prefill-BUat0uZz.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-BzJUA-ya.js","/assets/sha2-Cy8L9YKl.js","/assets/step-BcseeTU2.js","/assets/time-7rux1i7a.js","/assets/words-6QnNMfEE.js","/assets/words-BAJTxD-k.js","/assets/words-BUka74AG.js","/assets/words-CZ1Z2mvt.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))))
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  event.waitUntil(caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))))
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted => caches.open(CACHE).then(cache => cache.match(wanted)).catch(() => undefined)
