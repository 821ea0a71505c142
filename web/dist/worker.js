// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-dbd256bb4616'
const FILES = ["/","/assets/ActionForm-B_EQHqDm.css","/assets/ActionForm-CbByC6nt.js","/assets/Actions-CFNQajhh.js","/assets/Actions-xfBgGsKD.css","/assets/AgreeWatch-B8c7tw0n.js","/assets/CallInDanger-B8Vu8wLn.css","/assets/CallInDanger-Bqird2RQ.js","/assets/CallReporter-BeTrbxvI.js","/assets/CallReporter-CUe568UG.css","/assets/Cap-BI1nw_q5.css","/assets/Cap-CKuWEMvo.js","/assets/Card-Cpq639Ps.js","/assets/Cards-Byp-O6BC.js","/assets/Cards-Db8BFGrS.css","/assets/Case-U3nWitGn.js","/assets/Case-sSE82LGK.css","/assets/CasePage-cghhpxol.js","/assets/CaseRows-CKtRej2L.css","/assets/CaseRows-DkJW5mAv.js","/assets/Cases-BplJ2pvR.css","/assets/Cases-C2zFfheF.js","/assets/Certificate-BaapFcMt.js","/assets/Certificate-D6-Njl9H.css","/assets/CheckForm-B27Uve-d.css","/assets/CheckForm-Dx2-ez4j.js","/assets/CheckRows-BiEzFlKJ.js","/assets/CheckRows-CgEf5UJZ.css","/assets/Checks-DPFB-dUP.js","/assets/Colleague-CbCwNTDv.css","/assets/Colleague-_Jh-L1fW.js","/assets/Course-CkVsyRQa.css","/assets/Course-IhjDfHsd.js","/assets/Decide-eMAMXkIa.css","/assets/Decide-rQC9bABF.js","/assets/Decided-C9vzlDwk.js","/assets/Diary-IEmzSCbX.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-DT0XO_lX.js","/assets/Earlier-Bgk4Iymd.js","/assets/Earlier-BmX5vFw-.css","/assets/Emergency-B1MVtWio.css","/assets/Emergency-j6UtoGGN.js","/assets/End-D5FAGpiq.js","/assets/Ended-BmdueUGI.css","/assets/Ended-CJ1it5-r.js","/assets/Entries-BV8IPuEA.css","/assets/Entries-C2h-ZaP3.js","/assets/Entry-B-eTFiO6.js","/assets/Entry-oQD2UsFC.css","/assets/Errand-B8Ezg0Y5.css","/assets/Errand-DR7S9XI3.js","/assets/Errands-DPRqq8kR.js","/assets/Errands-DPfAQU8k.css","/assets/Finder-CflCa93Z.js","/assets/Finder-DysyARyX.css","/assets/Frame-BuT4aHHh.css","/assets/Frame-jRnnhTz2.js","/assets/Hearing-Braz69tw.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-l3VdDWTC.js","/assets/Household-CajQ5VN_.js","/assets/Household-xjD8jb2o.css","/assets/Households-8MABDSEp.js","/assets/Item-Cefo0R03.css","/assets/Item-D1QyG3fE.js","/assets/Kept-1PA2r_QM.css","/assets/Kept-ChHlrMCM.js","/assets/Listing-CPSVIqQm.css","/assets/Listing-DiY6hECu.js","/assets/Loop-Ct5roUn1.js","/assets/Loop-FgunV0af.css","/assets/MarkPlace-CUtWdlTX.css","/assets/MarkPlace-Ij4fXSms.js","/assets/Me-BRgCyRV2.css","/assets/Me-BxcA7iVn.js","/assets/Merged-CmXQIxC1.js","/assets/Merged-DaloY5Tq.css","/assets/Messages-C7aEIXcm.css","/assets/Messages-D03s27MZ.js","/assets/Near-DzXSj21G.js","/assets/Notifications-CckHU-Le.js","/assets/Notifications-faL_Avk2.css","/assets/Offers-DxqYgGqj.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-CO32G36q.js","/assets/OrderPage-Bo1S59MH.js","/assets/Orders-BtOMA8bQ.css","/assets/Orders-Cmq8HvtQ.css","/assets/Orders-DNXRqSzF.js","/assets/Orders-YjqjjjbT.js","/assets/Origin-CGSqQ193.js","/assets/OwnData-8FW_bOYP.js","/assets/OwnData-CVfpkLrp.css","/assets/PageFrame-nfzK5gfd.js","/assets/Parts-Bdp-ona5.js","/assets/Parts-DuqkAZYf.css","/assets/Person-DcldqhMo.js","/assets/PhoneSteps-B-Z8_f9E.css","/assets/PhoneSteps-lbHsWTOd.js","/assets/Photos-B7NfgOO9.js","/assets/Photos-BAYwoxe3.css","/assets/PickField-BtOkGxLo.js","/assets/PickField-DvgXriuG.css","/assets/Pictures-BD8NpLIg.css","/assets/Pictures-DBRHh3lL.js","/assets/PlaceField-Bp5Figv0.js","/assets/PlaceField-gJVipQh0.css","/assets/QrCode-BvtiuwP3.js","/assets/Records-CCW99ArK.js","/assets/Replies-Bu4UqOJl.css","/assets/Replies-YKS5xDXz.js","/assets/ReplyList-BSOcIhu5.css","/assets/ReplyList-RU-yJ8Df.js","/assets/Report-BD55aRuP.js","/assets/Report-BmJsH2Mf.css","/assets/ReporterForm-D9mneTbB.js","/assets/ReporterForm-DXvG2LQi.css","/assets/Row-BbT-R5zo.js","/assets/Row-CuBdcu5u.css","/assets/Seal--7AUQHIy.css","/assets/Seal-o23aiQVp.js","/assets/SearchField-Cq0i4jTP.js","/assets/SearchField-CuKhJbvh.css","/assets/Sheet-BPcQWr-8.js","/assets/Sheet-Dm-do0dR.css","/assets/Speaker-BKrvt5xy.css","/assets/Speaker-DURbfHAp.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-DGrrJ6Qo.js","/assets/Today-CIenuS3K.css","/assets/Today-snNTm2Qf.js","/assets/Topic-CwWdamyB.css","/assets/Topic-dSJ2rojA.js","/assets/Unmerge-CoNNsCMp.js","/assets/Volunteers-BENC3oK-.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Vote-D0DUS9oc.css","/assets/Vote-D4PtPelv.js","/assets/Waiting-Bukj1HSm.js","/assets/Waiting-CxTD6VVA.css","/assets/WatchPage-CZk-icTA.js","/assets/Watches-BTRWd9PE.css","/assets/Watches-CbeAKBuq.js","/assets/actions-RQojaiiG.js","/assets/address-BEdJDLE3.js","/assets/ballots-mtVZzs7J.js","/assets/check-CHPwwtEN.js","/assets/choice-K8nvIDix.js","/assets/course-Dy2wjkY9.js","/assets/danger-BQDnf441.js","/assets/day-9mpsMPoz.js","/assets/download-B53O40kr.js","/assets/draft-B3CDsInE.js","/assets/dwellers-CcysLsFg.js","/assets/en-C3CWTury.js","/assets/errand-kioyhRHX.js","/assets/index-C5ERFcRz.js","/assets/index-DPqYg-Bq.css","/assets/keptPictures-DRpwC5Q3.js","/assets/limits-LRMzIWPY.js","/assets/listings-LYyH_EIo.js","/assets/names-BWX1jWNX.js","/assets/open-B8_QJQMq.js","/assets/pageClass-CkyNyBc0.js","/assets/photo-BnK11Omr.js","/assets/place-CuDgQeUH.js","/assets/placeMap-BkCrDZ66.js","/assets/prefill-CT5QEkpy.js","/assets/redaction-DqBPDUX4.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-sLsvyMsd.js","/assets/step-D9JbJRoM.js","/assets/steps-CwqmniEW.js","/assets/stored-CK8kPWen.js","/assets/stored-Dafa-9Ms.js","/assets/time-DFqsEyNi.js","/assets/times-BU19PdkX.js","/assets/title-CkoGsBZB.js","/assets/words-2lQINXEA.js","/assets/words-CjXB_I1h.js","/assets/words-CpfHCenh.js","/assets/words-CvLnrM8N.js","/assets/words-DGV8sHRW.js","/assets/words-DN9cFnzC.js","/assets/words-DbRX49BD.js","/assets/words-DnnzYNal.js","/assets/words-cUrykr6Z.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(
    caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))),
  )
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  // The page of the first visit needs these files too, and may stay open all day.
  event.waitUntil(self.clients.claim())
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
