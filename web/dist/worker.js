// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-a620bfb2d991'
const FILES = ["/","/assets/AgreeWatch-B69Yw27n.js","/assets/Card-9BlF01Dz.js","/assets/Cards-ByuyZZMW.js","/assets/Cards-Db8BFGrS.css","/assets/CasePage-_RuDgcaq.css","/assets/CasePage-gBCpMOno.js","/assets/CaseRows-Dt0ia-Js.css","/assets/CaseRows-nUaJoYpW.js","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-F4ym_wou.js","/assets/CheckRows-Iyr-fOX6.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-ChX9VR69.js","/assets/Decide-BZVCVNa8.js","/assets/Decide-eMAMXkIa.css","/assets/Diary-DAFfS3zX.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-zeJXoZAS.js","/assets/Emergency-BnosNLgG.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-B8K9gR9h.js","/assets/Entries-D-3rjVRy.js","/assets/Entries-o1DwnRZ8.css","/assets/Entry-DbBA7q5O.js","/assets/Entry-DvkdOItG.css","/assets/Errand-BSWhh1Q3.js","/assets/Errand-D9-k1-x3.css","/assets/Finder-B7fd4rc8.js","/assets/Finder-CzUTCeEB.css","/assets/Frame-D_XJdsgL.css","/assets/Frame-ij2cufH7.js","/assets/Hearing-DRafG20N.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-BMzoXcwY.js","/assets/Home-BvBtgZdQ.css","/assets/Item-CXTloxnU.js","/assets/Item-Cefo0R03.css","/assets/Kept-D8FOjJAl.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-CAuCEjjp.js","/assets/Listing-CPSVIqQm.css","/assets/Loop-DEMBXCW5.js","/assets/Loop-FgunV0af.css","/assets/Me-CRGI6zfl.css","/assets/Me-h4BudW1p.js","/assets/Messages-DuSpt1fi.js","/assets/Messages-sMVUTIql.css","/assets/Near-D4Uk8Abw.js","/assets/Notifications-BL6d4-uU.css","/assets/Notifications-Dv70PN3C.js","/assets/Offers-Bo9M2d43.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-Cy8yojya.js","/assets/OrderPage-BPDfH9NX.js","/assets/OrderPage-DiN1u-fT.css","/assets/Origin-Dy9kgf3D.js","/assets/OwnData-CVfpkLrp.css","/assets/OwnData-Dt5n7jQb.js","/assets/Person-B5KY6nng.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-Cvb4ggwM.js","/assets/QrCode-Bpruj5OI.js","/assets/Records-BT0AJoj3.js","/assets/Row-CmB-nD7U.js","/assets/Row-CuBdcu5u.css","/assets/Sheet-C7zmcTD1.css","/assets/Sheet-_tBV9thS.js","/assets/Speaker-BWQ2eh6L.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-CBmrvH3l.js","/assets/Today-Bv-nt-kJ.js","/assets/Today-WXFsazZX.css","/assets/Topic-BByiM4nG.js","/assets/Topic-CwWdamyB.css","/assets/Volunteers-Dg_WXJF1.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Vote-C27Hr2C6.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting-CxTD6VVA.css","/assets/Waiting-DKSpygn1.js","/assets/WatchPage-X3d17leW.js","/assets/Watches-DZCqbpLm.css","/assets/Watches-DxxVJ0SK.js","/assets/actions-RQojaiiG.js","/assets/ballots-CIlCnomD.js","/assets/check-DIje0obt.js","/assets/danger-BQDnf441.js","/assets/download-VxFX1Yjf.js","/assets/draft-8BrFee8v.js","/assets/dwellers-DfhbZiaq.js","/assets/en-CEPABCYw.js","/assets/index-DU23DDQK.css","/assets/index-DZUSqqvy.js","/assets/limits-LRMzIWPY.js","/assets/listings-B0PlNEBt.js","/assets/names-3yWZnHCC.js","/assets/open-WUJf8XEK.js","/assets/origin-DGS98GaW.css","/assets/origin-DJlPRGE5.js","/assets/pageClass-CcVtEBtD.js","/assets/photo-C7lnx0Vf.js","/assets/place-3ekqnghB.js","/assets/prefill-CAOCOC3q.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-7R8tdK--.js","/assets/step-DIEmFZfb.js","/assets/steps-BGCgebn0.js","/assets/time-B8ET-8x7.js","/assets/title-DNGUS1W2.js","/assets/words-C5rQQi36.js","/assets/words-CCahoVBG.js","/assets/words-CibJBlvD.js","/assets/words-D6m9Vdy0.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(
    caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))),
  )
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  event.waitUntil(
    caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))),
  )
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted =>
  caches
    .open(CACHE)
    .then(cache => cache.match(wanted))
    .catch(() => undefined)
