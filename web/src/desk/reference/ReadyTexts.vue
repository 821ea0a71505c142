<script setup lang="ts">
import { ref } from 'vue'
import { WriteReplyLimits } from '../../api/lengths'
import ReplyList from '../../steps/ReplyList.vue'
import { t } from './words'

/** 常用语: the texts that all staff of the district find ready when they write. */
const text = ref('')
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.replies }}</h2>
      <p class="soft">{{ t.repliesHow }}</p>
    </header>
    <form @submit.prevent>
      <div class="field">
        <label for="reply">{{ t.newReply }}</label>
        <textarea id="reply" v-model="text" class="input" v-bind="WriteReplyLimits.text" />
      </div>
      <ReplyList :text="text" @chosen="text = $event" />
    </form>
  </article>
</template>
