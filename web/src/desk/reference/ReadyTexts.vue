<script setup lang="ts">
import { WriteReplyLimits } from '../../api/lengths'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ReplyList from '../../steps/ReplyList.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { t } from './words'

// 常用语: edits the canned replies that all staff share.

const { values } = useForm({ draft: 'ready-made-text', initial: { text: '' } })
</script>

<template>
  <PageLayout :heading="t.replies" narrow>
    <template #meta>{{ t.repliesHow }}</template>
    <div class="stack">
      <TextField id="reply" v-model="values.text" :label="t.newReply" rows="2" v-bind="WriteReplyLimits.text" />
      <ReplyList :text="values.text" @chosen="values.text = $event" />
    </div>
  </PageLayout>
</template>
