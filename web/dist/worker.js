// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-b87797683d39'
const FILES = ["/","/assets/AgreeWatch-DwJanTFW.js","/assets/Card-CrrQ-_iJ.js","/assets/Cards-8UT_Z1tX.css","/assets/Cards-eybJ0sIM.js","/assets/CasePage-C3IKJDNw.js","/assets/CasePage-DS7pzpx8.css","/assets/CaseRows-CpmkalRS.css","/assets/CaseRows-IPW5JuBM.js","/assets/Certificate-BpEi-eeb.css","/assets/Certificate-Doa_uWw3.js","/assets/CheckRows-BbzVZQ_4.js","/assets/CheckRows-daqriITZ.css","/assets/Checks-CRlhA_ER.js","/assets/Decide-CL3CRRq3.js","/assets/Decide-Dx7znIRS.css","/assets/Diary-CwWpDLxN.js","/assets/End-Ds16IeiF.js","/assets/Entries-CSm8g8xA.js","/assets/Entries-D7CkXkDo.css","/assets/Entry-3THC3WLb.js","/assets/Entry-Dy5Q3FIF.css","/assets/Errand-CE_Actq5.css","/assets/Errand-DCu4yGpH.js","/assets/Finder-CVNWTnOG.css","/assets/Finder-WAtzB-zw.js","/assets/Frame-D_XJdsgL.css","/assets/Frame-c2bJowuN.js","/assets/Hearing-BpXQxzLu.js","/assets/Hearing-DgM7o81c.css","/assets/Home-BvR2aUUw.js","/assets/Home-cXcCRkGK.css","/assets/Item-Cefo0R03.css","/assets/Item-Cs6Ps1fU.js","/assets/Kept-D6MfCMAB.js","/assets/Kept-__i5r6OC.css","/assets/Listing-BfiT82AP.js","/assets/Listing-CIE7A2He.css","/assets/Loop-Bwe8wFvW.js","/assets/Loop-FgunV0af.css","/assets/Me-BW5CUSYG.css","/assets/Me-DTZsrDGE.js","/assets/Messages-BGVZJ6QQ.css","/assets/Messages-D0TuJh_R.js","/assets/Near-CBI0nCMn.js","/assets/Notifications-DLTF7xSE.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-zdESCN35.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-Cwf7op7k.js","/assets/OrderPage-BwB_l3d9.js","/assets/OrderPage-D2sCF_-a.css","/assets/Origin-B2WxT4HK.js","/assets/OwnData-wX9JSzKt.css","/assets/OwnData-yL7gC3U2.js","/assets/Person-D3AQ0Gs1.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-D2dPhhmn.js","/assets/QrCode-ikCBBfEZ.js","/assets/Records-CBYnLf5n.js","/assets/Row-Bha-RCtY.js","/assets/Row-C2lhlqhL.css","/assets/Sheet-BK8jEEvi.js","/assets/Sheet-C7zmcTD1.css","/assets/Switch-BAi8tDE6.css","/assets/Switch-aV77RrC2.js","/assets/Today-Ceit6cNE.js","/assets/Today-DvPqexI3.css","/assets/Topic-CIuGAgLg.js","/assets/Topic-CnbBlex4.css","/assets/Volunteers-CFklNnE9.js","/assets/Volunteers-CLpy_nqQ.css","/assets/Vote-xb-eArr3.css","/assets/Vote-xjzudIws.js","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-CeyiQdX2.js","/assets/WatchPage-Cg7A0_5j.js","/assets/Watches-DcLLmdeE.js","/assets/Watches-rAuHuKbZ.css","/assets/acting-B5T1pkF9.js","/assets/actions-RQojaiiG.js","/assets/attempt-DYjSZU6q.js","/assets/check-BDuyjPE4.js","/assets/draft-D_LwexoN.js","/assets/en-CspFkRND.js","/assets/fetching-DqS6ozuj.js","/assets/index-BHhr3ETC.css","/assets/index-Cn_q6HVP.js","/assets/listings-BNZjJ-3U.js","/assets/names-DUJwF3qN.js","/assets/open-zfhmhIkF.js","/assets/origin-BUV_fs6a.js","/assets/photo-CFqFJtZ5.js","/assets/place-CVoPrkk_.js","/assets/prefill-D9G0G9Ow.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-D8JNokyM.js","/assets/sha2-DlgqcdFq.js","/assets/step-DIUKFqSp.js","/assets/time-sEPn9xc_.js","/assets/words-BTEE5kZA.js","/assets/words-BVj9v083.js","/assets/words-DXESu5UM.js","/assets/words-VnCP1MCz.js","/icon.svg","/manifest.webmanifest"]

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
