<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { DraftVoteLimits } from '../../../api/lengths'
import type { VoteView } from '../../../api/types'
import { account, isOffered, places } from '../../../session/session'
import { formatDate } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { nameOf } from '../../../words/words'
import RowLink from '../RowLink.vue'
import Concerned from '../start/Concerned.vue'
import { begin, DAY_MS, dayIn, ELECTION_RULE, MOST_DAYS, MOST_SEATS, USUAL_DAYS } from './begin'
import './election.css'
import { OF_REPRESENTATIVES, overlapping, readElections, withoutPost, withPost, type Post } from './posts'
import { t } from './words'

/** The first form of an election of the committee or of representatives, with the days that the law sets. */
const props = defineProps<{
  matter?: { title: string; text: string; places: string[] }
  /** The election for another post of the same committee, the post to elect now, and its seats if this is a by-election. */
  follows?: { vote: VoteView; post: Post; vacated: number }
}>()
const emit = defineEmits<{ done: [id: string] }>()

const USUAL_SEATS = 5
const community = account.value!.community!
const groups = computed(() => places.value.filter(each => each.parent === community && isOffered(each)))
const office = ref<keyof typeof MOST_SEATS>(
  OF_REPRESENTATIVES.test(props.matter?.title ?? '') ? 'representatives' : 'committee',
)
const group = ref(groups.value.find(({ code }) => props.matter?.places.includes(code))?.code ?? community)
const SOME = 'some'
const chosenPlaces = ref<string[]>([])
const earlier = props.follows?.vote
const title = ref(earlier ? withoutPost(earlier.title) : props.matter?.title || t.titles[office.value])
const text = ref(earlier?.text || props.matter?.text || t.texts[office.value])
watch(office, (chosen, before) => {
  if (title.value === t.titles[before]) title.value = t.titles[chosen]
  if (text.value === t.texts[before]) text.value = t.texts[chosen]
})
const SEATS = { all: USUAL_SEATS, director: 1, deputies: 1, members: 3 }
const post = ref<Post>(props.follows?.post ?? 'director')
const usualSeats = (): number => (office.value === 'committee' ? SEATS[post.value] : USUAL_SEATS)
const vacated = props.follows?.vacated
const seats = ref(vacated || usualSeats())
watch([office, post], () => (seats.value = usualSeats()))
const kind = ref<'adults' | 'households'>(earlier?.roll_kind === 'households' ? 'households' : 'adults')
const day = ref(sharedDay() ?? dayIn(USUAL_DAYS))
const sending = useAction()

/** Return the day of the other post's election, if there is still time to publish a roll. */
function sharedDay(): string | undefined {
  const day = earlier?.roll?.as_of
  return day && earlier.rule_data && day > dayIn(earlier.rule_data.roll_days) ? day : undefined
}

const elections = readElections(community)
const duplicate = computed(() =>
  office.value === 'committee' && !vacated ? overlapping(post.value, elections.answer.value ?? []).pop() : undefined,
)

const rules = read(() => '/decision-rules' as const).answer
const rule = computed(() => rules.value?.items.find(each => each.rule.code === ELECTION_RULE)?.rule)
const dates = computed(() => {
  if (!rule.value || !day.value) return []
  const { objection_days, publication_days } = rule.value
  return [
    [t.dates.roll, dayIn(0)],
    [t.dates.candidates, dayIn(objection_days)],
    [t.dates.voting, day.value],
    [t.dates.final, new Date(Date.parse(day.value) + publication_days * DAY_MS).toISOString()],
  ] as const
})

const submit = () =>
  sending.run(async () => {
    const isSome = office.value === 'representatives' && group.value === SOME
    if (isSome && !chosenPlaces.value.length) throw new Error(t.needsPlaces)
    if (office.value === 'committee') await elections.refresh()
    if (duplicate.value && !confirm(t.reallyBegin(duplicate.value.title))) return
    const place = office.value === 'committee' || isSome ? community : group.value
    const about = {
      place,
      places: isSome ? chosenPlaces.value : [],
      office: office.value,
      title:
        office.value === 'committee'
          ? withPost(title.value, post.value, vacated ? t.byElectionEnding : '')
          : title.value,
      text: text.value,
    }
    const draft = { ...about, subject: 'election', seats: seats.value, roll_kind: kind.value } as const
    emit('done', await begin(draft, ELECTION_RULE, day.value))
  })
</script>

<template>
  <form class="election" @submit.prevent="submit">
    <fieldset v-if="!follows" class="beside">
      <legend>{{ t.whoIsElected }}</legend>
      <label v-for="(name, each) in t.offices" :key="each"><input v-model="office" type="radio" name="office" :value="each"> {{ name }}</label>
    </fieldset>
    <template v-if="office === 'committee' && !follows">
      <label class="asked">{{ t.post }}
        <select v-model="post" class="input"><option v-for="(name, each) in t.posts" :key="each" :value="each">{{ name }}</option></select>
      </label>
      <p class="soft">{{ post === 'all' ? t.noPostsHow : t.postHow }}</p>
    </template>
    <p v-if="duplicate && !sending.busy" class="warning" role="note">{{ t.begunBefore }} <RowLink :to="duplicate.vote_id">{{ duplicate.title }}</RowLink></p>
    <label v-if="office === 'representatives'" class="asked">{{ t.group }}
      <select v-model="group" class="input">
        <option :value="community">{{ t.wholeCommunity }}</option>
        <option v-for="each in groups" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        <option :value="SOME">{{ t.someBuildings }}</option>
      </select>
    </label>
    <Concerned v-if="office === 'representatives' && group === SOME" is-part @chosen="chosenPlaces = $event" />
    <label class="asked">{{ t.title }}<input v-model.trim="title" class="input" v-bind="DraftVoteLimits.title" required></label>
    <label class="asked">{{ t.text }}<textarea v-model.trim="text" class="input" v-bind="DraftVoteLimits.text" required /></label>
    <label class="asked">{{ t.seats }}<input v-model.number="seats" class="input" type="number" min="1" :max="office === 'committee' && post === 'director' ? 1 : MOST_SEATS[office]" required></label>
    <fieldset class="beside">
      <legend>{{ t.whoVotes }}</legend>
      <label v-for="(name, each) in t.kinds" :key="each"><input v-model="kind" type="radio" name="kind" :value="each"> {{ name }}</label>
    </fieldset>
    <label class="asked">{{ t.day }}<input v-model="day" class="input" type="date" :min="dayIn((rule?.roll_days ?? 0) + 1)" :max="dayIn(MOST_DAYS)" required></label>
    <p v-if="rule" class="soft">{{ t.byLaw(rule.roll_days, rule.objection_days, rule.publication_days) }}</p>
    <ol class="people" :aria-label="t.timetable">
      <li v-for="[name, at] in dates" :key="name"><div class="beside"><span>{{ name }}</span><strong class="last">{{ formatDate(at) }}</strong></div></li>
    </ol>
    <ErrorMessage :error="sending.error" />
    <div><button class="button main" :disabled="sending.busy">{{ t.begin }}</button></div>
  </form>
</template>
