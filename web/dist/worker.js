// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-1665d0a476ac'
const FILES = ["/","/assets/ActionForm-BP6kYTbA.js","/assets/ActionForm-DUcLCNhz.css","/assets/Actions--LFmhFXD.js","/assets/Actions-xfBgGsKD.css","/assets/AgreeWatch-BZu3I_82.js","/assets/Cap-BI1nw_q5.css","/assets/Cap-BN2Tv31J.js","/assets/Card-BzgkERxW.js","/assets/Cards-BtYV_D2d.js","/assets/Cards-Db8BFGrS.css","/assets/Case-5sNtbJfP.js","/assets/Case-PtRSoLRP.css","/assets/CasePage-UVfR19Ih.js","/assets/CaseRows-D6L7lcEf.js","/assets/CaseRows-Dt0ia-Js.css","/assets/Cases-BplJ2pvR.css","/assets/Cases-DFg5n4j_.js","/assets/Certificate-CIWk-pE0.js","/assets/Certificate-D6-Njl9H.css","/assets/CheckRows-D3sBcp_O.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-BI7xd-mL.js","/assets/Colleague-CbCwNTDv.css","/assets/Colleague-CdvN87R2.js","/assets/Decide-CFFHHKv6.js","/assets/Decide-eMAMXkIa.css","/assets/Diary-CwGWJeJ8.js","/assets/DoubtedSubjects-B7yrcgPI.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/Emergency-B9qQAZby.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-B2Y3U7-h.js","/assets/Ended-BmdueUGI.css","/assets/Ended-Dbi-FPUm.js","/assets/Entries-BV8IPuEA.css","/assets/Entries-BYKmRuc_.js","/assets/Entry-BK6MeaFe.js","/assets/Entry-DujBTfZG.css","/assets/Errand-BquS1rFq.js","/assets/Errand-CG94UGms.css","/assets/Finder-2eQD8Ffl.js","/assets/Finder-CzUTCeEB.css","/assets/Frame--75h6V98.js","/assets/Frame-Ugxu0ipq.css","/assets/Hearing-C82vtFq9.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-DBNQOPlI.js","/assets/Household-DyQ6EXpg.css","/assets/Household-UlCkACEq.js","/assets/Households-CMinVERg.js","/assets/Item-Cefo0R03.css","/assets/Item-DPtC2RvN.js","/assets/Kept-1PA2r_QM.css","/assets/Kept-8WbKVJdf.js","/assets/Listing-CPSVIqQm.css","/assets/Listing-D9tswHYS.js","/assets/Loop-0M5S_KLv.js","/assets/Loop-FgunV0af.css","/assets/MarkPlace-CUtWdlTX.css","/assets/MarkPlace-CkxI4xnd.js","/assets/Me-CRGI6zfl.css","/assets/Me-CgL_kmc7.js","/assets/Messages-BEaMs-qn.js","/assets/Messages-BQGtSTHd.css","/assets/Near-BB27nmMl.js","/assets/Notifications-BL6d4-uU.css","/assets/Notifications-Cp2eHh_1.js","/assets/Offers-Ch0EbpqC.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-BlIup7Kx.js","/assets/OrderPage-DqMGGwF-.js","/assets/Orders-C_HWRxmt.css","/assets/Orders-DV6F5Baz.js","/assets/Origin-AcK9D5DY.js","/assets/OwnData-CVfpkLrp.css","/assets/OwnData-Dh5C7vCU.js","/assets/PageFrame-CLjarc1w.js","/assets/Person-CY8iWPsR.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-DbWrlnGD.js","/assets/PickField-BPM5mHan.js","/assets/PickField-DvgXriuG.css","/assets/Pictures-BK-mNqvm.css","/assets/Pictures-DtbcRH7R.js","/assets/PlaceField-CdDl4wHG.js","/assets/PlaceField-gJVipQh0.css","/assets/QrCode-DkhdDMFr.js","/assets/Records-CmY0lymv.js","/assets/ReplyList-BSOcIhu5.css","/assets/ReplyList-CY8A_WD9.js","/assets/Report-BHIh4qE-.js","/assets/Report-D2PCm2kO.css","/assets/Row-C0GacDOt.js","/assets/Row-CuBdcu5u.css","/assets/SearchField-Bd9-4D72.js","/assets/SearchField-CuKhJbvh.css","/assets/Sheet-DHqwAtcU.js","/assets/Sheet-Dm-do0dR.css","/assets/Speaker-BKXPoatt.js","/assets/Speaker-BKrvt5xy.css","/assets/Switch-BAi8tDE6.css","/assets/Switch-dqv33RYs.js","/assets/Today-DPDGL48N.css","/assets/Today-DfRfZZIp.js","/assets/Topic-CqemzeLB.js","/assets/Topic-CwWdamyB.css","/assets/Volunteers-Hsqy5_Rs.css","/assets/Volunteers-RlrgaRpe.js","/assets/Vote-BqriGrC4.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting-0H-7Y9c3.js","/assets/Waiting-CxTD6VVA.css","/assets/WatchPage-D3iUyKHs.js","/assets/Watches-BTRWd9PE.css","/assets/Watches-CTHfijLs.js","/assets/actions-RQojaiiG.js","/assets/ballots-BDMeiqVX.js","/assets/check-CseprDSd.js","/assets/choice-C6yUYORI.js","/assets/danger-BQDnf441.js","/assets/day-BxMrGM7_.js","/assets/download-ChEuStnt.js","/assets/draft-BTpgwyLX.js","/assets/dwellers-Ct8NWEqZ.js","/assets/en-D2D9ZWAI.js","/assets/index-DU23DDQK.css","/assets/index-QWuknOin.js","/assets/limits-LRMzIWPY.js","/assets/listings-DOYigSgQ.js","/assets/names-cULlnj1g.js","/assets/open-CbyX4QxI.js","/assets/pageClass-BQr1u2Kf.js","/assets/photo-BHk1wq5o.js","/assets/place-D8kEbjQp.js","/assets/placeMap-CZx_jXus.js","/assets/prefill-BwBtgFwu.js","/assets/redaction-BrEMSYxl.css","/assets/redaction-CIUThm5l.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-BzI6VvLS.js","/assets/step-GQHW01Z7.js","/assets/steps-DQqHXiof.js","/assets/stored-G0514v1w.js","/assets/time-UasVIDYp.js","/assets/times-vOU3Itg6.js","/assets/title-D0Je8XHK.js","/assets/words-BcE1TIe4.js","/assets/words-BfcwRZEu.js","/assets/words-BmyqDask.js","/assets/words-CS4Ua4PP.js","/assets/words-DNyHAanL.js","/assets/words-GWZUXKRA.js","/icon.svg","/manifest.webmanifest"]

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
